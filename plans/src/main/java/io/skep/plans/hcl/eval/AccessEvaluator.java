package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.GetAttribute;
import io.skep.plans.hcl.syntax.GetIndex;
import io.skep.plans.hcl.syntax.SplatItem;
import io.skep.plans.hcl.syntax.Variable;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import java.util.List;
import java.util.Optional;

/** Evaluates name references, attribute accesses and index expressions. */
final class AccessEvaluator {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    AccessEvaluator(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluateVariable(Variable variable, Scope scope) {
        return switch (resolveRoot(variable.name(), variable.range(), scope)) {
            case Root.Plain(Value value) -> value;
            case Root.Group group -> group.whole();
        };
    }

    Value evaluateSplatItem(SplatItem item, Scope scope) {
        return switch (resolveRoot(ExpressionPrinter.SPLAT_ITEM, item.range(), scope)) {
            case Root.Plain(Value value) -> value;
            case Root.Group group -> group.whole();
        };
    }

    Value evaluateAttribute(GetAttribute access, Scope scope) {
        if (access.source() instanceof Variable(String name, SourceRange range)
                && resolveRoot(name, range, scope) instanceof Root.Group group) {
            return resolveMember(group, access, scope, Optional.empty());
        }
        Value source = evaluateSource(access.source(), scope, new Text(access.name()));
        if (source instanceof Entries entries && entries.entries().containsKey(access.name())) {
            return entries.get(access.name());
        }
        return strict.apply(
                access,
                List.of(access.source()),
                scope,
                List.of(source),
                OperandDepth.SHALLOW,
                operands -> readAttribute(operands.getFirst(), access, scope));
    }

    Value evaluateIndex(GetIndex access, Scope scope) {
        Value key = evaluator.evaluateOrThrow(access.key(), scope);
        Value source = evaluateSource(access.source(), scope, key);
        return strict.apply(
                access,
                List.of(access.source(), access.key()),
                scope,
                List.of(source, key),
                OperandDepth.SHALLOW,
                operands -> Indexing.element(operands.get(0), operands.get(1)));
    }

    /**
     * Evaluates the part before the dot or bracket of an attribute or index access. If that part is a member of a
     * {@link Root.Group}, such as {@code host.web}, the group is also given the key that will be read from the member.
     */
    private Value evaluateSource(Expression source, Scope scope, Value key) {
        if (source instanceof GetAttribute access
                && access.source() instanceof Variable(String name, SourceRange range)
                && resolveRoot(name, range, scope) instanceof Root.Group group) {
            return resolveMember(group, access, scope, Optional.of(key));
        }
        return evaluator.evaluateOrThrow(source, scope);
    }

    private static Value resolveMember(Root.Group group, GetAttribute access, Scope scope, Optional<Value> key) {
        return group.member(access.name(), key).orElseThrow(() -> missingMember(group, access.name(), access, scope));
    }

    private static Value readAttribute(Value source, GetAttribute access, Scope scope) {
        if (source instanceof Entries entries) {
            if (entries.entries().containsKey(access.name())) {
                return entries.get(access.name());
            }
            Diagnostic diagnostic = Diagnostic.error(
                    "Unsupported attribute",
                    "This object does not have an attribute named \"" + access.name() + "\".",
                    access.nameRange());
            throw EvaluationFailures.of(
                    NameSuggester.hint(access.name(), entries.entries().keySet())
                            .map(diagnostic::withHint)
                            .orElse(diagnostic),
                    access,
                    scope);
        }
        OperandException error = Indexing.unsupportedAttribute(source, access.name());
        Diagnostic diagnostic = Diagnostic.error(error.summary(), error.detail(), access.nameRange());
        String hint = error.hint();
        throw EvaluationFailures.of(hint == null ? diagnostic : diagnostic.withHint(hint), access, scope);
    }

    static Root resolveRoot(String name, SourceRange range, Scope scope) {
        return scope.find(name).orElseThrow(() -> unknownName(name, range, scope));
    }

    static EvaluationFailure unknownName(String name, SourceRange range, Scope scope) {
        Diagnostic diagnostic =
                Diagnostic.error("Unknown name", "The name \"" + name + "\" is not defined in this scope.", range);
        return new EvaluationFailure(List.of(NameSuggester.hint(name, scope.names())
                .map(diagnostic::withHint)
                .orElse(diagnostic)));
    }

    static EvaluationFailure missingMember(Root.Group group, String name, Expression node, Scope scope) {
        SourceRange range = node instanceof GetAttribute access ? access.nameRange() : node.range();
        Diagnostic diagnostic = Diagnostic.error("Unknown " + group.noun(), group.missing(name), range);
        return EvaluationFailures.of(
                NameSuggester.hint(name, group.members())
                        .map(diagnostic::withHint)
                        .orElse(diagnostic),
                node,
                scope);
    }
}
