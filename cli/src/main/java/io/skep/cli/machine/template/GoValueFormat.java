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
    private static final BigDecimal LARGE = new BigDecimal("1e21");

    private GoValueFormat() {}

    static String of(@Nullable Object value) {
        return value == null ? "<no value>" : inner(value);
    }

    private static String inner(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> sorted = new TreeMap<>();
                map.forEach((name, each) -> sorted.put(String.valueOf(name), each));
                yield sorted.entrySet().stream()
                        .map(each -> each.getKey() + ":" + inner(each.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            }
            case List<?> list -> list.stream().map(GoValueFormat::inner).collect(Collectors.joining(" ", "[", "]"));
            case Number number -> number(number);
            default -> value.toString();
        };
    }

    private static String number(Number number) {
        BigDecimal exact = new BigDecimal(number.toString());
        if (exact.abs().compareTo(LARGE) >= 0) {
            return number.toString();
        }
        return exact.signum() == 0 ? "0" : exact.stripTrailingZeros().toPlainString();
    }
}
