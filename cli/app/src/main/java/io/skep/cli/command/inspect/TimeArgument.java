package io.skep.cli.command.inspect;

import io.skep.plans.failure.UserError;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/**
 * Parses a point in time from the command line: a timestamp such as {@code 2026-01-31T12:00:00Z}, or a duration before
 * now such as {@code 90s}, {@code 10m}, {@code 1h30m} or {@code 2d}.
 */
final class TimeArgument {

    private TimeArgument() {}

    /**
     * Parses the value of a flag.
     *
     * @param option the flag's name, including the dash, for the error message
     */
    static Instant parse(String option, String value, Instant now) {
        try {
            if (value.contains("T")) {
                return java.time.OffsetDateTime.parse(value).toInstant();
            }
            String text = value.toUpperCase(Locale.ROOT);
            int daysEnd = text.indexOf('D') + 1;
            Duration ago = Duration.parse(
                    "P" + text.substring(0, daysEnd) + (daysEnd == text.length() ? "" : "T" + text.substring(daysEnd)));
            if (!ago.isNegative()) {
                return now.minus(ago);
            }
        } catch (DateTimeException e) {
            throw new UserError(errorMessage(option, value), e);
        }
        throw new UserError(errorMessage(option, value));
    }

    private static String errorMessage(String option, String value) {
        return "Invalid value " + option + "=" + value + ": expected a duration before now, such as 10m, 1h30m or 2d,"
                + " or a timestamp, such as 2026-01-31T12:00:00Z.";
    }
}
