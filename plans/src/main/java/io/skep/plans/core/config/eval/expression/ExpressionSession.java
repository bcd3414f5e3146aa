package io.skep.plans.core.config.eval.expression;

import io.skep.plans.core.config.scope.Unresolved;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.eval.NestingGroup;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Evaluates expressions against a loaded topology, one at a time, for {@code skep console} and for tests. Not
 * thread-safe.
 */
public final class ExpressionSession {

    private final Evaluator evaluator;
    private final Scope scope;
    private final Diagnostics topologyDiagnostics;

    /**
     * The result of evaluating an expression.
     *
     * @param value the value, or empty if evaluation failed
     * @param diagnostics the cause of a failure, and any other diagnostics reported during evaluation
     */
    public record EvaluationResult(Optional<Value> value, List<Diagnostic> diagnostics) {}

    public ExpressionSession(Evaluator evaluator, Scope scope, Diagnostics topologyDiagnostics) {
        this.evaluator = evaluator;
        this.scope = scope;
        this.topologyDiagnostics = topologyDiagnostics;
    }

    /**
     * Returns a session in which unknown values that have since become known, for example after an apply, are replaced
     * with their actual values.
     *
     * @param resolver replaces the unknown parts of a value that have become known
     * @param extraValues additional names that the topology does not define
     */
    public ExpressionSession withKnownValues(UnaryOperator<Value> resolver, Map<String, Value> extraValues) {
        TreeMap<String, Root> roots = new TreeMap<>();
        for (String name : scope.names()) {
            scope.find(name)
                    .ifPresent(root -> roots.put(
                            name,
                            switch (root) {
                                case Root.Plain(Value value) -> new Root.Plain(resolver.apply(value));
                                case Root.Group group -> new ResolvingGroup(group, resolver);
                            }));
        }
        return new ExpressionSession(evaluator, Scope.of(roots).withValues(extraValues), topologyDiagnostics);
    }

    /** Parses and evaluates {@code source}, which contains one expression as the user typed it. */
    public EvaluationResult evaluate(SourceFile source) {
        Diagnostics diagnostics = new Diagnostics();
        Optional<Expression> parsed = HclSyntax.parseExpression(source, diagnostics);
        return diagnostics.hasErrors()
                ? new EvaluationResult(Optional.empty(), diagnostics.list())
                : parsed.map(this::evaluate)
                        .orElseGet(() -> new EvaluationResult(Optional.empty(), diagnostics.list()));
    }

    /** Evaluates an expression. */
    public EvaluationResult evaluate(Expression expression) {
        int previousCount = topologyDiagnostics.list().size();
        Diagnostics diagnostics = new Diagnostics();
        Optional<Value> value;
        try {
            value = evaluator.evaluate(expression, scope, diagnostics);
        } catch (Unresolved _) {
            value = Optional.of(OpaqueValues.UNKNOWN);
        }
        topologyDiagnostics.list().stream().skip(previousCount).forEach(diagnostics::add);
        return new EvaluationResult(value, diagnostics.list());
    }

    /** Returns the member names of a group such as {@code var}, or an empty collection if there is no such group. */
    public Collection<String> members(String root) {
        return scope.find(root).orElse(null) instanceof Root.Group group ? group.members() : List.of();
    }

    /** Returns the values of the first references in an expression, for display in a diagnostic. */
    public List<DiagnosticValue> referencedValues(Expression expression) {
        return Evaluator.referencedValues(expression, scope);
    }

    /**
     * Wraps a {@link Root.Group} and passes each member through a resolver, which replaces unknown values that have since
     * become known.
     */
    private record ResolvingGroup(Root.Group delegate, UnaryOperator<Value> resolver) implements NestingGroup {

        @Override
        public Map<List<String>, Value> parts(List<Optional<String>> path, SourceRange range) {
            Map<List<String>, Value> parts = new LinkedHashMap<>();
            if (delegate instanceof NestingGroup group) {
                group.parts(path, range).forEach((steps, part) -> parts.put(steps, resolver.apply(part)));
            }
            return parts;
        }

        @Override
        public String noun() {
            return delegate.noun();
        }

        @Override
        public Collection<String> members() {
            return delegate.members();
        }

        @Override
        public Optional<Value> member(String name, Optional<Value> accessedKey) {
            return delegate.member(name, accessedKey).map(resolver);
        }

        @Override
        public Value whole() {
            return resolver.apply(delegate.whole());
        }

        @Override
        public String missing(String name) {
            return delegate.missing(name);
        }
    }
}
