package io.skep.plans.schema;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * An alternative name for an attribute, taken from another tool's command line. Plans and states use only the
 * attribute's canonical name.
 *
 * @param unit the unit of a bare number given under this name, such as {@code m} for megabytes; empty if there is none
 */
public record Alias(String name, String attribute, String unit) {

    /** Parses a table in which each line holds a name without its prefix, the attribute, and an optional unit. */
    static List<Alias> parseTable(String prefix, String lines) {
        return lines.lines()
                .map(line -> line.strip().split(" +", -1))
                .map(columns -> new Alias(prefix + columns[0], columns[1], columns.length > 2 ? columns[2] : ""))
                .toList();
    }

    /**
     * Converts a value given under this alias to the attribute's form: appends the unit to a number, or splits a
     * comma-separated string into a list.
     */
    Value translate(Value value, Type type) {
        if (!unit.isEmpty()) {
            String number = value instanceof Value.Numeric numeric
                    ? numeric.number().toPlainString()
                    : value instanceof Value.Text(String text) ? text : "";
            return number.matches("[0-9.]+") ? Values.text(number + unit) : value;
        }
        return type instanceof Type.ListOf && value instanceof Value.Text(String text)
                ? Values.texts(List.of(text.split(" *, *", -1)))
                : value;
    }
}
