package io.skep.plans.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.IsoFields;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code keep} of a backup, such as {@code { daily = 7, weekly = 4 }}. restic removes the snapshots on the host.
 * This class predicts which ones it will remove, so that a plan can list them.
 *
 * @param keep how many snapshots stay, by period; empty if all do
 */
public record Retention(SortedMap<String, Long> keep) {

    private static final Duration SHORTEST_MANUAL_LIFE = Duration.ofDays(7);
    private static final long LARGEST_COUNT = 1_000_000;

    /** Returns the options of {@code restic forget}. */
    public String options() {
        return keep.entrySet().stream()
                .map(period -> "--keep-" + period.getKey() + "=" + period.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Returns how long a manual snapshot stays: as far back as the longest period reaches, and at least a week. */
    public Duration manualLife() {
        return keep.entrySet().stream()
                .map(period -> lengthOf(period.getKey()).multipliedBy(Math.min(period.getValue(), LARGEST_COUNT)))
                .reduce(SHORTEST_MANUAL_LIFE, (first, second) -> first.compareTo(second) > 0 ? first : second);
    }

    private static Duration lengthOf(String period) {
        return switch (period) {
            case "hourly" -> Duration.ofHours(1);
            case "daily" -> Duration.ofDays(1);
            case "weekly" -> Duration.ofDays(7);
            case "monthly" -> Duration.ofDays(31);
            case "yearly" -> Duration.ofDays(366);
            default -> Duration.ZERO;
        };
    }

    /** Returns whether this retention may remove a snapshot that the other one keeps. */
    public boolean keepsLessThan(Retention other) {
        return !keep.isEmpty()
                && (other.keep.isEmpty()
                        || other.keep.entrySet().stream()
                                .anyMatch(period -> keep.getOrDefault(period.getKey(), 0L) < period.getValue()));
    }

    /**
     * Returns the snapshots that a scheduled backup at the time {@code next} may remove.
     *
     * <p>restic may remove fewer. Its newer versions also keep the oldest snapshot while a count is not used up, as
     * with {@code daily = 7} and snapshots of only three days.
     *
     * @param series the snapshots of one {@linkplain Snapshot series}, oldest first
     */
    public List<Snapshot> removedAt(Instant next, List<Snapshot> series) {
        if (keep.isEmpty() || series.isEmpty()) {
            return List.of();
        }
        // The snapshot of the next backup takes up a place in each period too.
        Snapshot coming = new Snapshot(
                "",
                next,
                Snapshot.Quality.GOOD,
                "",
                /* atRest= */ false,
                /* manual= */ false,
                /* unchecked= */ false,
                series.getLast().offset());
        Map<String, List<Snapshot>> groups = Stream.concat(series.stream(), Stream.of(coming))
                .filter(snapshot -> !snapshot.manual())
                .collect(Collectors.groupingBy(snapshot -> snapshot.quality() + " " + snapshot.atRest()));
        Set<Snapshot> kept = new HashSet<>();
        for (List<Snapshot> group : groups.values()) {
            keep.forEach((period, count) -> kept.addAll(newestOfEach(period, count, group)));
        }
        Instant oldestManual = next.minus(manualLife());
        return series.stream()
                .filter(snapshot ->
                        snapshot.manual() ? snapshot.time().isBefore(oldestManual) : !kept.contains(snapshot))
                .toList();
    }

    /**
     * Returns the newest snapshot of each of the last {@code count} periods that have one. For {@code daily = 7}, that
     * is the last snapshot of each of seven days.
     */
    private static List<Snapshot> newestOfEach(String period, long count, List<Snapshot> group) {
        Map<String, Snapshot> newest = new LinkedHashMap<>();
        group.reversed().forEach(snapshot -> newest.putIfAbsent(periodOf(period, snapshot), snapshot));
        return newest.values().stream().limit(count).toList();
    }

    private static String periodOf(String period, Snapshot snapshot) {
        OffsetDateTime time = snapshot.time().atOffset(snapshot.offset());
        return switch (period) {
            case "hourly" -> time.toLocalDate() + " " + time.getHour();
            case "daily" -> time.toLocalDate().toString();
            case "weekly" -> time.get(IsoFields.WEEK_BASED_YEAR) + " " + time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case "monthly" -> time.getYear() + " " + time.getMonthValue();
            case "yearly" -> Integer.toString(time.getYear());
            default -> snapshot.id();
        };
    }
}
