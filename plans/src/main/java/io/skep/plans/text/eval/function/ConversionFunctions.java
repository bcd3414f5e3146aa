package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.LIST;
import static io.skep.plans.text.eval.function.ParameterType.MAP;
import static io.skep.plans.text.eval.function.ParameterType.NULLABLE;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.eval.function.Function.FunctionParameter;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Unification;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Type conversion functions, such as {@code tostring} and {@code tolist}. */
final class ConversionFunctions {

    static final List<Function> ALL = List.of(
            Function.named("tostring")
                    .param(NULLABLE, "v")
                    .implementedBy(args -> convertPrimitive(args, Conversions.toText(args.get(0)), "a string")),
            Function.named("tonumber")
                    .param(NULLABLE, "v")
                    .implementedBy(args -> convertPrimitive(args, Conversions.toNumber(args.get(0)), "a number")),
            Function.named("tobool")
                    .param(NULLABLE, "v")
                    .implementedBy(args -> convertPrimitive(args, Conversions.toBool(args.get(0)), "true or false")),
            Function.named("tolist")
                    .param(NULLABLE, "v")
                    .structural()
                    .implementedBy(
                            args -> convertCollection(args, LIST, listArgs -> new Items(unify(listArgs.list(0))))),
            Function.named("toset")
                    .param(NULLABLE, "v")
                    .implementedBy(
                            args -> convertCollection(args, LIST, listArgs -> SetFunctions.toSet(listArgs.list(0)))),
            Function.named("tomap")
                    .param(NULLABLE, "v")
                    .structural()
                    .implementedBy(args -> convertCollection(args, MAP, ConversionFunctions::toMap)));

    private ConversionFunctions() {}

    private static Value convertPrimitive(
            FunctionArguments args, Optional<? extends Value> converted, String expected) {
        Value value = args.get(0);
        if (value instanceof Value.Nothing) {
            return value;
        }
        if (converted.isEmpty()) {
            throw OperandException.invalidArgument(
                    0,
                    "Cannot convert the value to " + expected + ": it is " + ValuePrinter.describeType(value)
                            + (value instanceof Value.Text ? ", " + ValuePrinter.summarize(value) : "") + ".");
        }
        return converted.get();
    }

    /** Converts the argument to a collection. Null stays null. */
    private static Value convertCollection(FunctionArguments args, ParameterType type, Function.Body body) {
        if (args.get(0) instanceof Value.Nothing) {
            return args.get(0);
        }
        Value converted = FunctionArguments.convert(new FunctionParameter("v", type), args.get(0), 0);
        return body.result(new FunctionArguments(args.function(), List.of(converted)));
    }

    private static List<Value> unify(List<Value> values) {
        return Unification.unify(values)
                .orElseThrow(() -> OperandException.invalidArgument(0, "All elements must have the same type."));
    }

    private static Value toMap(FunctionArguments args) {
        List<String> keys = new ArrayList<>(args.map(0).keySet());
        List<Value> values = unify(List.copyOf(args.map(0).values()));
        return Parts.zip(keys, values);
    }
}
