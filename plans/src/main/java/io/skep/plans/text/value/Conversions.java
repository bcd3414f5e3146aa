package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The implicit conversions between strings, numbers and booleans. They are pure and never unwrap a value: a {@link
 * Value.Secret} or {@link Value.Later} converts to empty.
 */
public final class Conversions {

    /** The maximum precision and scale of a number. Larger numbers are rejected everywhere. */
    public static final int MAX_DIGITS = 2_000;

    private Conversions() {}

    /** Converts a primitive value to a string. Returns empty for any other value. */
    public static Optional<Text> toText(Value value) {
        return switch (value) {
            case Text text -> Optional.of(text);
            case Numeric number -> Optional.of(new Text(number.plain()));
            case Bool(boolean bool) -> Optional.of(new Text(Boolean.toString(bool)));
            case Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> Optional.empty();
        };
    }

    /** Converts a number or a numeric string to a number. Returns empty for any other value. */
    public static Optional<Numeric> toNumber(Value value) {
        return switch (value) {
            case Numeric number -> Optional.of(number);
            case Text(String text) -> parseNumber(text);
            case Bool _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> Optional.empty();
        };
    }

    /**
     * Converts a boolean, or one of the strings {@code "true"}, {@code "1"}, {@code "false"} and {@code "0"}, to a
     * boolean. Returns empty for any other value.
     */
    public static Optional<Bool> toBool(Value value) {
        return switch (value) {
            case Bool bool -> Optional.of(bool);
            case Text(String text) when text.equals("true") || text.equals("1") -> Optional.of(new Bool(true));
            case Text(String text) when text.equals("false") || text.equals("0") -> Optional.of(new Bool(false));
            case Text _,
                    Numeric _,
                    Value.Nothing _,
                    Value.Items _,
                    Value.Unique _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> Optional.empty();
        };
    }

    /** Returns the elements of a list or set, or empty for any other value. */
    public static Optional<List<Value>> toList(Value value) {
        return switch (value) {
            case Value.Items(List<Value> items) -> Optional.of(items);
            case Value.Unique(var members) ->
                Optional.of(members.stream().<Value>map(Text::new).toList());
            case Text _,
                    Numeric _,
                    Bool _,
                    Value.Nothing _,
                    Value.Entries _,
                    Value.Later _,
                    Value.Secret _,
                    Value.Masked _ -> Optional.empty();
        };
    }

    /** Returns whether a number is within the digit limit. */
    public static boolean isWithinLimit(Numeric number) {
        return number.whole().isPresent() || isWithinLimit(number.number());
    }

    /** Returns whether a number is within the digit limit. */
    public static boolean isWithinLimit(BigDecimal number) {
        return number.precision() <= MAX_DIGITS && Math.abs((long) number.scale()) <= MAX_DIGITS;
    }

    private static Optional<Numeric> parseNumber(String text) {
        if (text.isEmpty() || text.length() > MAX_DIGITS || !startsLikeANumber(text)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Numeric.spelled(text)).filter(Conversions::isWithinLimit);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static boolean startsLikeANumber(String text) {
        char first = text.charAt(0);
        return first == '-' || first == '+' || first == '.' || (first >= '0' && first <= '9');
    }
}
