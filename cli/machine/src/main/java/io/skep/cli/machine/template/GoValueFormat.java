package io.skep.cli.machine.template;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats values as Go's {@code fmt} package does with {@code %v}. */
final class GoValueFormat {
    /** Go formats numbers of this magnitude and above with an exponent. */
    private static final BigDecimal EXPONENT_THRESHOLD = new BigDecimal("1e21");

    private GoValueFormat() {}

    static String format(@Nullable Object value) {
        return value == null ? "<no value>" : formatNested(value);
    }

    private static String formatNested(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> sorted = new TreeMap<>();
                map.forEach((name, element) -> sorted.put(String.valueOf(name), element));
                yield sorted.entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + formatNested(entry.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            }
            case List<?> list ->
                list.stream().map(GoValueFormat::formatNested).collect(Collectors.joining(" ", "[", "]"));
            case Number number -> formatNumber(number);
            default -> value.toString();
        };
    }

    private static String formatNumber(Number number) {
        BigDecimal decimal = new BigDecimal(number.toString());
        if (decimal.abs().compareTo(EXPONENT_THRESHOLD) >= 0) {
            return number.toString();
        }
        return decimal.signum() == 0 ? "0" : decimal.stripTrailingZeros().toPlainString();
    }
}
