package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Secret;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Implements the functions {@code sensitive}, {@code nonsensitive} and {@code issensitive}. Every plan stores the text
 * of the topology and its non-sensitive variables, so a value derived only from those cannot be kept secret and {@code
 * sensitive} rejects it.
 */
final class SensitiveCalls {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;
    private final boolean reevaluating;

    /**
     * Creates an instance for one evaluator.
     *
     * @param reevaluating whether values are being recomputed from sources that were checked when they were created
     */
    SensitiveCalls(Evaluator evaluator, StrictEvaluation strict, boolean reevaluating) {
        this.evaluator = evaluator;
        this.strict = strict;
        this.reevaluating = reevaluating;
    }

    Value sensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        if (OpaqueValues.containsUnknown(value)) {
            return strict.defer(call, scope, List.of(value));
        }
        if (value instanceof Secret) {
            return value;
        }
        Expression argument = call.arguments().getFirst();
        Set<Expression> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        if (!reevaluating && !OpaqueValues.containsSecret(value) && isStoredInPlainText(argument, scope, visited)) {
            throw new EvaluationFailure(List.of(Diagnostic.error(
                            "Secret in the topology",
                            "This value comes from the topology's files or from a variable that is not sensitive."
                                    + " Plans store both in plain text, so the value would not stay secret.",
                            call.nameRange())
                    .withHint(
                            "Pass it as a variable with sensitive = true, or read it with sensitive(file(\"...\")).")));
        }
        return strict.wrapSensitive(call, scope, value);
    }

    Value nonsensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        if (OpaqueValues.containsUnknown(value)) {
            return strict.defer(call, scope, List.of(value));
        }
        Value revealed = OpaqueValues.reveal(value);
        evaluator.sensitiveValues().disclosed().add(revealed);
        return revealed;
    }

    Value isSensitive(FunctionCall call, Scope scope) {
        Value value = evaluateSoleArgument(call, scope);
        return OpaqueValues.isUnknown(value)
                ? strict.defer(call, scope, List.of(value))
                : new Bool(value instanceof Secret);
    }

    private Value evaluateSoleArgument(FunctionCall call, Scope scope) {
        CallEvaluator.requireArgumentCount(call, 1);
        return evaluator.evaluateOrThrow(call.arguments().getFirst(), scope);
    }

    /** Returns whether a plan stores all inputs of the expression in plain text. */
    private static boolean isStoredInPlainText(Expression expression, Scope scope, Set<Expression> visited) {
        if (!visited.add(expression)) {
            return true;
        }
        ReferenceFinder finder = ReferenceFinder.scan(expression);
        return finder.fileReadingCalls().isEmpty()
                && finder.references().stream().allMatch(reference -> isStoredInPlainText(reference, scope, visited));
    }

    private static boolean isStoredInPlainText(
            ReferenceFinder.Reference reference, Scope scope, Set<Expression> visited) {
        return switch (scope.find(reference.root()).orElse(null)) {
            case null -> true;
            case Root.Plain(Value value) -> !OpaqueValues.containsSecret(value) && !OpaqueValues.containsUnknown(value);
            case Root.Group group when reference.names().isEmpty() -> group.keptInClear();
            case Root.Group group ->
                group.definition(reference.names().getFirst())
                        .map(definition -> isStoredInPlainText(definition.expression(), definition.scope(), visited))
                        .orElse(group.keptInClear());
        };
    }
}
