package io.skep.cli.terminal;

import java.time.Duration;

/** Formats durations for display: {@code 0.4s}, {@code 12s}, {@code 3m05s}, {@code 1h02m}. */
public final class DurationFormat {
    private DurationFormat() {}

    /** Formats the elapsed time of a running operation, without fractions of a second. */
    public static String elapsed(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds < 60) {
            return seconds + "s";
        }
        return seconds < 3600
                ? "%dm%02ds".formatted(seconds / 60, seconds % 60)
                : "%dh%02dm".formatted(seconds / 3600, seconds % 3600 / 60);
    }

    /** Formats the total time of a finished operation, with tenths of a second if it is below ten seconds. */
    public static String total(Duration duration) {
        long tenths = (duration.toMillis() + 50) / 100;
        return tenths < 100 ? tenths / 10 + "." + tenths % 10 + "s" : elapsed(duration.plusMillis(500));
    }
}
