package io.skep.plans.schema;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations in Docker's syntax, such as {@code 1m30s} or {@code 500ms}. See Go's time.ParseDuration.
 */
public final class DurationSyntax {

    private static final Pattern DURATION = Pattern.compile("(?:\\d{1,12}(?:\\.\\d{1,9})?(?:h|ms|m|s|us|µs|ns))+");
    private static final Pattern COMPONENT = Pattern.compile("(\\d+(?:\\.\\d+)?)(h|ms|m|s|us|µs|ns)");
    private static final Map<String, Long> NANOS_PER_UNIT = Map.of(
            "h", 3_600_000_000_000L,
            "m", 60_000_000_000L,
            "s", 1_000_000_000L,
            "ms", 1_000_000L,
            "us", 1_000L,
            "µs", 1_000L,
            "ns", 1L);

    private DurationSyntax() {}

    /** Returns the shortest spelling of a duration, or empty if the text is not a duration. */
    public static Optional<String> canonical(String text) {
        return nanoseconds(text).map(DurationSyntax::format);
    }

    /** Returns the duration in nanoseconds, the unit of the Engine API, or empty if the text is not a duration. */
    public static Optional<Long> nanoseconds(String text) {
        if (text.equals("0")) {
            return Optional.of(0L);
        }
        if (!DURATION.matcher(text).matches()) {
            return Optional.empty();
        }
        BigDecimal sum = BigDecimal.ZERO;
        Matcher component = COMPONENT.matcher(text);
        while (component.find()) {
            BigDecimal unit = BigDecimal.valueOf(NANOS_PER_UNIT.getOrDefault(component.group(2), 1L));
            sum = sum.add(new BigDecimal(component.group(1)).multiply(unit));
        }
        boolean fits = sum.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0;
        return fits ? Optional.of(sum.longValue()) : Optional.empty();
    }

    private static String format(long nanos) {
        long nanosPerSecond = 1_000_000_000L;
        if (nanos == 0) {
            return "0s";
        }
        if (nanos < nanosPerSecond) {
            return formatSubsecond(nanos);
        }
        StringBuilder text = new StringBuilder();
        long seconds = nanos / nanosPerSecond;
        append(text, seconds / 3600, "h");
        append(text, seconds / 60 % 60, "m");
        BigDecimal remainingSeconds =
                BigDecimal.valueOf(seconds % 60).add(BigDecimal.valueOf(nanos % nanosPerSecond, 9));
        if (remainingSeconds.signum() > 0) {
            text.append(remainingSeconds.stripTrailingZeros().toPlainString()).append('s');
        }
        return text.toString();
    }

    private static void append(StringBuilder text, long count, String unit) {
        if (count > 0) {
            text.append(count).append(unit);
        }
    }

    private static String formatSubsecond(long nanos) {
        int scale = nanos >= 1_000_000 ? 6 : nanos >= 1_000 ? 3 : 0;
        String unit = nanos >= 1_000_000 ? "ms" : nanos >= 1_000 ? "us" : "ns";
        return BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString() + unit;
    }
}
