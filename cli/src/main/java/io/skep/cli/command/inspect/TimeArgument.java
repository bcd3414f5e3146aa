package io.skep.cli.command.inspect;

import io.skep.plans.failure.UserError;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** A moment as people type it: {@code 2026-01-31T12:00:00Z}, or how long ago: {@code 90s}, {@code 10m}, {@code 1h30m}, {@code 2d}. */
final class TimeArgument {

    private TimeArgument() {}

    /** @param option that it was typed for, with its dash, for the error */
    static Instant parse(String option, String typed, Instant now) {
        try {
            if (typed.contains("T")) {
                return java.time.OffsetDateTime.parse(typed).toInstant();
            }
            String text = typed.toUpperCase(Locale.ROOT);
            int days = text.indexOf('D') + 1;
            Duration ago = Duration.parse(
                    "P" + text.substring(0, days) + (days == text.length() ? "" : "T" + text.substring(days)));
            if (!ago.isNegative()) {
                return now.minus(ago);
            }
        } catch (DateTimeException unreadable) {
            throw new UserError(wrong(option, typed), unreadable);
        }
        throw new UserError(wrong(option, typed));
    }

    private static String wrong(String option, String typed) {
        return option + "=" + typed
                + " is no moment. One looks like 10m, 1h30m or 2d, which is how long ago, or like 2026-01-31T12:00:00Z.";
    }
}
