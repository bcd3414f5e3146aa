package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.eval.function.Function.FunctionParameter;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The arguments of one call, converted to the parameter types. Indexes are zero-based. */
record FunctionArguments(String function, List<Value> values) {

    static Value convert(FunctionParameter parameter, Value value, int index) {
        if (value instanceof Nothing && parameter.type() != ParameterType.NULLABLE) {
            throw OperandException.invalidArgument(
                    index, "The argument \"" + parameter.name() + "\" must not be null.");
        }
        Optional<? extends Value> converted = switch (parameter.type()) {
            case TEXT -> Conversions.toText(value);
            case NUMBER -> Conversions.toNumber(value);
            case INTEGER -> Conversions.toNumber(value).filter(FunctionArguments::isWhole);
            case LIST -> Conversions.toList(value).map(Items::new);
            case MAP -> value instanceof Entries ? Optional.of(value) : Optional.empty();
            case ANY, NULLABLE -> Optional.of(value);
        };
        if (converted.isEmpty()) {
            throw OperandException.invalidArgument(
                    index,
                    "The argument \"" + parameter.name() + "\" must be "
                            + parameter.type().description() + ", but it is " + describe(value) + ".");
        }
        return converted.get();
    }

    /** Creates an exception for a call that fails as a whole, rather than because of one argument. */
    OperandException callFailure(String reason) {
        return OperandException.of("Error in function call", "The function \"" + function + "\" failed: " + reason);
    }

    int count() {
        return values.size();
    }

    Value get(int index) {
        return values.get(index);
    }

    String text(int index) {
        return values.get(index) instanceof Text(String text) ? text : "";
    }

    BigDecimal number(int index) {
        return values.get(index) instanceof Numeric number ? number.number() : BigDecimal.ZERO;
    }

    int integer(int index) {
        try {
            return number(index).intValueExact();
        } catch (ArithmeticException e) {
            throw OperandException.invalidArgument(index, "The number is too large for this argument.");
        }
    }

    List<Value> list(int index) {
        return values.get(index) instanceof Items(List<Value> items) ? items : List.of();
    }

    SortedMap<String, Value> map(int index) {
        return values.get(index) instanceof Entries(var entries) ? entries : Entries.NONE.entries();
    }

    /** Returns the elements of a list argument as strings. */
    List<String> strings(int index) {
        return list(index).stream().map(item -> requireString(item, index)).toList();
    }

    private static String requireString(Value item, int index) {
        return Conversions.toText(item)
                .orElseThrow(() -> OperandException.invalidArgument(
                        index, "The elements must be strings, but one is " + ValuePrinter.describeType(item) + "."))
                .text();
    }

    private static boolean isWhole(Numeric number) {
        return number.whole().isPresent() || number.number().scale() <= 0;
    }

    private static String describe(Value value) {
        return switch (value) {
            case Text _, Numeric _ -> ValuePrinter.describeType(value) + ", " + ValuePrinter.summarize(value);
            case Value.Bool _,
                    Nothing _,
                    Items _,
                    Value.Unique _,
                    Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> ValuePrinter.describeType(OpaqueValues.reveal(value));
        };
    }
}
