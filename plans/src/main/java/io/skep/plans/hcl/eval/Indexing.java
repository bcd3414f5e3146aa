package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;

/** Looks up elements of known collections by index or key. */
final class Indexing {

    private static final String INVALID_INDEX = "Invalid index";

    private Indexing() {}

    /**
     * Returns the element of a collection.
     *
     * @throws OperandException about operand 0 (the collection) or operand 1 (the key)
     */
    static Value element(Value collection, Value key) {
        return switch (collection) {
            case Items(List<Value> items) -> listElement(items, key);
            case Entries entries -> objectElement(entries, key);
            case Unique _ ->
                throw OperandException.forOperand(
                        0,
                        INVALID_INDEX,
                        "The elements of a set have no index. Convert the set with tolist(...) first.");
            case Nothing _ ->
                throw OperandException.forOperand(0, INVALID_INDEX, "This value is null, so it has no elements.");
            case Text _, Numeric _, Bool _, Later _, Secret _, Masked _ ->
                throw OperandException.forOperand(
                        0,
                        INVALID_INDEX,
                        "This value is " + ValuePrinter.describeType(collection) + ", which has no elements.");
        };
    }

    static OperandException unsupportedAttribute(Value value, String name) {
        String summary = "Unsupported attribute";
        return switch (value) {
            case Nothing _ ->
                OperandException.of(summary, "This value is null, so it has no attribute \"" + name + "\".");
            case Items _, Unique _ ->
                OperandException.of(
                                summary,
                                "This value is " + ValuePrinter.describeType(value) + ", which has no attributes.")
                        .withHint("Write [*]." + name + " to read the attribute of every element, or [0]." + name
                                + " to read it from one.");
            case Text _, Numeric _, Bool _, Entries _, Later _, Secret _, Masked _ ->
                OperandException.of(
                        summary, "This value is " + ValuePrinter.describeType(value) + ", which has no attributes.");
        };
    }

    private static Value listElement(List<Value> items, Value key) {
        Numeric number = Conversions.toNumber(key)
                .orElseThrow(() -> OperandException.forOperand(
                        1,
                        INVALID_INDEX,
                        "A list index must be a number, but it is " + ValuePrinter.describeType(key) + "."));
        if (number.whole().isEmpty() && number.number().scale() > 0) {
            throw OperandException.forOperand(
                    1, INVALID_INDEX, "A list index must be a whole number, but it has a fractional part.");
        }
        long index = number.whole().orElse(-1);
        if (index < 0 || index >= items.size()) {
            throw OperandException.forOperand(1, INVALID_INDEX, outOfRangeMessage(number, items.size()));
        }
        return items.get((int) index);
    }

    private static String outOfRangeMessage(Numeric number, int size) {
        String prefix = "Index " + number.plain() + " is out of range: ";
        return switch (size) {
            case 0 -> prefix + "the list is empty.";
            case 1 -> prefix + "the only valid index is 0.";
            default -> prefix + "valid indexes are 0 to " + (size - 1) + ".";
        };
    }

    private static Value objectElement(Entries entries, Value key) {
        String name = Conversions.toText(key)
                .orElseThrow(() -> OperandException.forOperand(
                        1,
                        INVALID_INDEX,
                        "An object key must be a string, but it is " + ValuePrinter.describeType(key) + "."))
                .text();
        if (!entries.entries().containsKey(name)) {
            throw OperandException.forOperand(
                            1, INVALID_INDEX, "This object has no element " + ValuePrinter.quote(name) + ".")
                    .withHint(
                            NameSuggester.hint(name, entries.entries().keySet()).orElse(null));
        }
        return entries.get(name);
    }
}
