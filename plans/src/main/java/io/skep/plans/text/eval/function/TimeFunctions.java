package io.skep.plans.text.eval.function;

import static io.skep.plans.text.eval.function.ParameterType.TEXT;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Functions that operate on RFC 3339 timestamps, including {@code plantimestamp}. */
final class TimeFunctions {

    private static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?(Z|[+-]\\d\\d:\\d\\d)");
    private static final DateTimeFormatter OUTPUT_FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX");
    private static final Pattern DURATION_COMPONENT = Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");
    private static final int MAX_DURATION_LENGTH = 100;
    private static final Map<String, BigDecimal> NANOS_PER_UNIT = Map.of(
            "ns", BigDecimal.ONE,
            "us", BigDecimal.valueOf(1_000),
            "µs", BigDecimal.valueOf(1_000),
            "μs", BigDecimal.valueOf(1_000),
            "ms", BigDecimal.valueOf(1_000_000),
            "s", BigDecimal.valueOf(1_000_000_000L),
            "m", BigDecimal.valueOf(60_000_000_000L),
            "h", BigDecimal.valueOf(3_600_000_000_000L));

    private final Instant planTime;

    TimeFunctions(Instant planTime) {
        this.planTime = planTime.truncatedTo(ChronoUnit.SECONDS);
    }

    List<Function> all() {
        return List.of(
                Function.named("plantimestamp").implementedBy(_ -> new Text(planTime.toString())),
                Function.named("formatdate")
                        .param(TEXT, "format")
                        .param(TEXT, "time")
                        .implementedBy(args -> new Text(DateFormatter.format(args.text(0), parseTimestamp(args, 1)))),
                Function.named("timeadd")
                        .param(TEXT, "timestamp")
                        .param(TEXT, "duration")
                        .implementedBy(args -> new Text(add(parseTimestamp(args, 0), parseDuration(args.text(1))))),
                Function.named("timecmp")
                        .param(TEXT, "timestamp_a")
                        .param(TEXT, "timestamp_b")
                        .implementedBy(args -> Values.number(Integer.signum(parseTimestamp(args, 0)
                                .toInstant()
                                .compareTo(parseTimestamp(args, 1).toInstant())))));
    }

    private static OffsetDateTime parseTimestamp(FunctionArguments args, int index) {
        String text = args.text(index);
        try {
            if (TIMESTAMP.matcher(text).matches()) {
                return OffsetDateTime.parse(text);
            }
        } catch (DateTimeException e) {
            throw OperandException.invalidArgument(index, "The timestamp " + text + " is not a valid date and time.");
        }
        throw OperandException.invalidArgument(
                index, "The timestamp must be in RFC 3339 format, such as 2026-11-21T10:00:00Z.");
    }

    private static String add(OffsetDateTime time, Duration duration) {
        try {
            OffsetDateTime sum = time.plus(duration);
            if (sum.getYear() >= 0 && sum.getYear() <= 9999) {
                return OUTPUT_FORMAT.format(sum);
            }
        } catch (DateTimeException | ArithmeticException e) {
            throw OperandException.invalidArgument(1, "The result is outside the years 0 to 9999.");
        }
        throw OperandException.invalidArgument(1, "The result is outside the years 0 to 9999.");
    }

    /** Parses a duration such as {@code -1h30m} or {@code 1.5h}. {@code 0} needs no unit. */
    private static Duration parseDuration(String text) {
        String unsigned = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        if (unsigned.equals("0")) {
            return Duration.ZERO;
        }
        BigDecimal nanoseconds = BigDecimal.ZERO;
        Matcher component = DURATION_COMPONENT.matcher(unsigned);
        int position = 0;
        while (unsigned.length() <= MAX_DURATION_LENGTH && component.find() && component.start() == position) {
            BigDecimal unit = NANOS_PER_UNIT.getOrDefault(component.group(2), BigDecimal.ZERO);
            nanoseconds = nanoseconds.add(new BigDecimal(component.group(1)).multiply(unit));
            position = component.end();
        }
        if (position == 0
                || position < unsigned.length()
                || nanoseconds.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw OperandException.invalidArgument(
                    1,
                    "Invalid duration. Use a value such as \"1h30m\" or \"-10s\", with the units h, m, s, ms, us and ns.");
        }
        Duration duration = Duration.ofNanos(nanoseconds.longValue());
        return text.startsWith("-") ? duration.negated() : duration;
    }

    /** Returns whether the timestamp is in UTC, which determines how its time zone is named. */
    static boolean isUtc(OffsetDateTime time) {
        return time.getOffset().equals(ZoneOffset.UTC);
    }
}
