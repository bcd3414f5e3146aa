package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.LIST;
import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Text;
import java.util.List;

/** Functions that choose among values or combine booleans: {@code coalesce}, {@code alltrue} and their variants. */
final class ChoiceFunctions {

    static final List<Function> ALL = List.of(
            Function.named("coalesce")
                    .varargs(NULLABLE, "vals")
                    .allowsUnknownFrom(0)
                    .implementedBy(ChoiceFunctions::coalesce),
            Function.named("coalescelist")
                    .varargs(NULLABLE, "vals")
                    .allowsUnknownFrom(0)
                    .structural()
                    .implementedBy(ChoiceFunctions::coalesceList),
            Function.named("alltrue")
                    .param(LIST, "list")
                    .allowsUnknownElements()
                    .implementedBy(args -> combineBools(args, true)),
            Function.named("anytrue")
                    .param(LIST, "list")
                    .allowsUnknownElements()
                    .implementedBy(args -> combineBools(args, false)));

    private ChoiceFunctions() {}

    private static Value coalesce(FunctionArguments args) {
        List<Value> unified = Unification.unify(args.values())
                .orElseThrow(() -> args.callFailure("all arguments must have the same type."));
        return unified.stream()
                .filter(value -> !(value instanceof Value.Nothing) && !value.equals(new Text("")))
                .findFirst()
                .map(first -> first instanceof Value.Later
                        ? Outline.ofResult(
                                        Outline.of(first).example() instanceof Text
                                                ? new Text("")
                                                : Outline.ofAny(unified).example())
                                .unknown()
                        : first)
                .orElseThrow(() -> args.callFailure("all arguments are null or empty."));
    }

    private static Value coalesceList(FunctionArguments args) {
        for (int index = 0; index < args.count(); index++) {
            Value value = args.get(index);
            if (!(value instanceof Value.Nothing) && !OpaqueValues.isUnknown(value)) {
                FunctionArguments.convert(new Function.FunctionParameter("vals", LIST), value, index);
            }
        }
        return args.values().stream()
                .filter(value ->
                        Conversions.toList(value).map(items -> !items.isEmpty()).orElse(OpaqueValues.isUnknown(value)))
                .findFirst()
                .map(first -> Conversions.toList(first)
                        .<Value>map(Value.Items::new)
                        .orElseGet(() -> ResultTypes.of("concat", args.values()).unknown()))
                .orElseThrow(() -> args.callFailure("all lists are empty."));
    }

    private static Value combineBools(FunctionArguments args, boolean requireAll) {
        boolean result = requireAll;
        for (Value item : args.list(0).stream()
                .filter(each -> !OpaqueValues.isUnknown(each))
                .toList()) {
            boolean isTrue = !(item instanceof Value.Nothing)
                    && Conversions.toBool(item)
                            .orElseThrow(
                                    () -> OperandException.invalidArgument(0, "The elements must be true or false."))
                            .truth();
            result = requireAll ? (result && isTrue) : (result || isTrue);
        }
        return result == requireAll && OpaqueValues.containsUnknown(args.get(0))
                ? ResultTypes.of("alltrue").unknown()
                : new Bool(result);
    }
}
