package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.FunctionCall;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import java.util.ArrayList;
import java.util.List;

/** Implements the functions {@code try} and {@code can}, whose arguments are allowed to fail. */
final class TryAndCan {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    TryAndCan(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluateTry(FunctionCall call, Scope scope) {
        List<EvaluationFailure> failures = new ArrayList<>();
        int last = call.arguments().size() - 1;
        for (int index = 0; index <= last; index++) {
            try {
                Value value = evaluator.evaluateOrThrow(call.arguments().get(index), scope);
                boolean mayStillFail = index < last && OpaqueValues.containsUnknown(value);
                return mayStillFail ? strict.defer(call, scope, List.of(value)) : value;
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (failures.isEmpty()) {
            throw EvaluationFailures.withoutValues(
                    "Not enough function arguments",
                    "The function \"try\" requires at least one argument.",
                    call.range());
        }
        throw EvaluationFailures.combine(failures);
    }

    Value evaluateCan(FunctionCall call, Scope scope) {
        CallEvaluator.requireArgumentCount(call, 1);
        try {
            Value value = evaluator.evaluateOrThrow(call.arguments().getFirst(), scope);
            return OpaqueValues.containsUnknown(value) ? strict.defer(call, scope, List.of(value)) : new Bool(true);
        } catch (EvaluationFailure _) {
            // can() returns false if its argument fails to evaluate.
            return new Bool(false);
        }
    }
}
