package io.skep.plans.core.config.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import java.util.Collection;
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
    private final Diagnostics evaluation;

    /**
     * The result of evaluating an expression.
     *
     * @param value the value, or empty if evaluation failed
     * @param problems the cause of a failure, and any other diagnostics reported during evaluation
     */
    public record Answer(Optional<Value> value, List<Diagnostic> problems) {}

    ExpressionSession(Evaluator evaluator, Scope scope, Diagnostics evaluation) {
        this.evaluator = evaluator;
        this.scope = scope;
        this.evaluation = evaluation;
    }

    /**
     * Returns a session for a later point in time, at which more values are known.
     *
     * @param known replaces the unknown parts of a value that have become known
     * @param more additional names that the topology does not define
     */
    public ExpressionSession seeing(UnaryOperator<Value> known, Map<String, Value> more) {
        TreeMap<String, Root> roots = new TreeMap<>();
        for (String name : scope.names()) {
            scope.find(name)
                    .ifPresent(root -> roots.put(
                            name,
                            switch (root) {
                                case Root.Plain(Value value) -> new Root.Plain(known.apply(value));
                                case Root.Group group -> new KnownGroup(group, known);
                            }));
        }
        return new ExpressionSession(evaluator, Scope.of(roots).withValues(more), evaluation);
    }

    /** Parses and evaluates {@code source}, which contains one expression as the user typed it. */
    public Answer answer(SourceFile source) {
        Diagnostics problems = new Diagnostics();
        Optional<Expression> parsed = HclSyntax.parseExpression(source, problems);
        return problems.hasErrors()
                ? new Answer(Optional.empty(), problems.list())
                : parsed.map(this::answer).orElseGet(() -> new Answer(Optional.empty(), problems.list()));
    }

    /** Evaluates an expression. */
    public Answer answer(Expression expression) {
        int before = evaluation.list().size();
        Diagnostics problems = new Diagnostics();
        Optional<Value> value = evaluator.evaluate(expression, scope, problems);
        evaluation.list().stream().skip(before).forEach(problems::add);
        return new Answer(value, problems.list());
    }

    /** Returns the member names of a group such as {@code var}, or an empty collection if there is no such group. */
    public Collection<String> members(String root) {
        return scope.find(root).orElse(null) instanceof Root.Group group ? group.members() : List.of();
    }

    /** Returns the values of the first references in an expression, for display in a diagnostic. */
    public List<DiagnosticValue> shown(Expression expression) {
        return Evaluator.shown(expression, scope);
    }
}
