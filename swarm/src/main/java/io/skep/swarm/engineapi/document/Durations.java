package io.skep.swarm.engineapi.document;

import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts durations between the topology's format ({@code 1m30s}) and the engine's (nanoseconds). */
public final class Durations {

    private static final List<Map.Entry<String, Long>> UNITS = List.of(
            Map.entry("h", 3_600_000_000_000L),
            Map.entry("m", 60_000_000_000L),
            Map.entry("s", 1_000_000_000L),
            Map.entry("ms", 1_000_000L),
            Map.entry("us", 1_000L),
            Map.entry("ns", 1L));

    private Durations() {}

    /**
     * Parses a duration such as {@code 1m30s}.
     *
     * @throws IllegalArgumentException if the text is not a duration
     */
    public static Duration parse(String text) {
        return Duration.ofNanos(DurationSyntax.nanoseconds(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + text + "\" is not a valid duration. Use a value such as 10s or 1m30s")));
    }

    /** Returns the duration under a key in nanoseconds, or empty if the key is absent. */
    public static Optional<Long> nanos(Entries entries, String key) {
        return Values.textOf(entries, key).map(text -> parse(text).toNanos());
    }

    /**
     * Converts an observed duration to a value. If {@code reference} has an equal duration under the key, returns that
     * value, so that {@code 90s} is not reported as a change to {@code 1m30s}.
     */
    public static Value toValue(long nanos, Entries reference, String key) {
        Optional<Long> matching = nanos(reference, key).filter(desired -> desired == nanos);
        return matching.isPresent() ? reference.get(key) : Values.text(format(nanos));
    }

    /** Formats a duration in its shortest form that uses only whole units. */
    public static String format(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        StringBuilder text = new StringBuilder();
        long remaining = nanos;
        for (Map.Entry<String, Long> unit : UNITS) {
            long count = remaining / unit.getValue();
            if (count > 0) {
                text.append(count).append(unit.getKey());
                remaining -= count * unit.getValue();
            }
        }
        return text.toString();
    }
}
