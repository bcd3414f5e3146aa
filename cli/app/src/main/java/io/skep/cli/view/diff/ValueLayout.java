package io.skep.cli.view.diff;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;

/** Decides whether a value is rendered on one line or on several, and treats lists and sets alike. */
public final class ValueLayout {
    private static final int MAX_INLINE_LIST_WIDTH = 60;

    private ValueLayout() {}

    /** Renders a value on one line. A set is rendered as a list, as it is written in the topology. */
    static String singleLine(Value value) {
        return value instanceof Unique ? ValuePrinter.print(new Items(elements(value))) : ValuePrinter.print(value);
    }

    /** Returns the elements of a list or set, or an empty list for any other value. */
    static List<Value> elements(Value value) {
        return switch (value) {
            case Items(List<Value> items) -> items;
            case Unique(var members) ->
                members.stream().<Value>map(Value.Text::new).toList();
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Entries _, Value.Later _ -> List.of();
            case Value.Secret _, Value.Masked _ -> List.of();
        };
    }

    static boolean isList(Value value) {
        return value instanceof Items || value instanceof Unique;
    }

    /** Returns whether a value is null, an empty list or an empty map. */
    public static boolean isEmpty(Value value) {
        return switch (value) {
            case Value.Nothing _ -> true;
            case Entries(var entries) -> entries.isEmpty();
            case Items _, Unique _ -> elements(value).isEmpty();
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Later _, Value.Secret _, Value.Masked _ -> false;
        };
    }

    /** Returns whether a value should be rendered on one line, which is true for scalars and short lists of scalars. */
    static boolean fitsOneLine(Value value) {
        return switch (value) {
            case Value.Text(String text) -> !text.contains("\n");
            case Items _, Unique _ ->
                elements(value).stream().allMatch(ValueLayout::isScalar)
                        && singleLine(value).length() <= MAX_INLINE_LIST_WIDTH;
            case Entries(var entries) -> entries.isEmpty();
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ -> true;
        };
    }

    private static boolean isScalar(Value value) {
        return !isList(value) && !(value instanceof Entries) && fitsOneLine(value);
    }
}
