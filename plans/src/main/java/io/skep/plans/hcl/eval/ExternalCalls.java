package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.FunctionCall;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Outside;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Implements the functions {@code environment} and {@code program}, which read secrets from outside the topology. */
final class ExternalCalls {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    ExternalCalls(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value environment(FunctionCall call, Scope scope) {
        CallEvaluator.requireArgumentCount(call, 1);
        return readExternal(call, scope, args -> outside().environment(args.getFirst()));
    }

    Value program(FunctionCall call, Scope scope) {
        if (call.arguments().isEmpty() || call.expandFinal()) {
            throw EvaluationFailures.withoutValues(
                    "Wrong number of function arguments",
                    "The function \"program\" takes a program and its arguments, each as a separate function argument.",
                    call.range());
        }
        return readExternal(call, scope, outside()::program);
    }

    private Outside outside() {
        return evaluator.functions().outside();
    }

    private Value readExternal(FunctionCall call, Scope scope, Function<List<String>, String> reader) {
        List<Value> values = new ArrayList<>();
        List<String> args = new ArrayList<>();
        for (Expression argument : call.arguments()) {
            Value value = evaluator.evaluateOrThrow(argument, scope);
            if (OpaqueValues.containsSecret(value)) {
                throw EvaluationFailures.withoutValues(
                        "Sensitive argument not allowed",
                        "This argument must not be sensitive, because every user of a machine can see the arguments of its processes.",
                        argument.range());
            }
            values.add(value);
            Conversions.toText(value).ifPresent(text -> args.add(text.text()));
        }
        if (values.stream().anyMatch(OpaqueValues::containsUnknown)) {
            return strict.defer(call, scope, values);
        } else if (args.size() < values.size()) {
            throw EvaluationFailures.withoutValues(
                    "Invalid function argument",
                    "The function \"" + call.name() + "\" takes only strings, but an argument has another type.",
                    call.range());
        }
        Value result = strict.apply(
                call,
                call.arguments(),
                scope,
                values,
                StrictEvaluation.OperandDepth.DEEP,
                _ -> Values.text(reader.apply(List.copyOf(args))));
        return strict.wrapSensitive(call, scope, result);
    }
}
