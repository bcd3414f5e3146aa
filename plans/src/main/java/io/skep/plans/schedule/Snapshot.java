package io.skep.plans.schedule;

import io.skep.plans.text.Wording;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One backup of a volume.
 *
 * @param series tells this volume's snapshots from those of an earlier volume of its name; empty if skep 0.3.0 created the volume
 * @param atRest whether the backup's command was skipped, because nothing used the volume
 * @param manual whether skep started it outside the schedule, by {@code skep volume backup} or before removing the volume
 * @param offset that of the host's time zone, in which restic counts days and weeks
 */
public record Snapshot(
        String id, Instant time, Quality quality, String series, boolean atRest, boolean manual, ZoneOffset offset) {

    public static final String LATEST = "latest";

    /**
     * The size of a <em>family</em> of series. A new volume starts at a multiple of this number, such as series 2000.
     * Each restore counts up, to 2001 and 2002. So a snapshot is recognized as this volume's even if the state never
     * learned its series.
     */
    private static final long FAMILY = 1000;

    /** What the snapshot's tag says about it. Each can become the next. */
    public enum Quality {
        EMPTY("empty", "has no files"),
        INCOMPLETE("incomplete", "is incomplete"),
        GOOD("good", ""),
        FAILED_DRILL("failed-drill", "failed its drill"),
        /** No tag says this: the snapshot is good, but of a later family than the volume's own. */
        OTHER_VOLUME("other-volume", "is of another volume of this name, as in a second cluster");

        private final String word;
        private final String flaw;

        Quality(String word, String flaw) {
            this.word = word;
            this.flaw = flaw;
        }

        /** Returns the name in tags and in the output of commands. */
        public String word() {
            return word;
        }

        String tag(String volume) {
            return this == GOOD ? volume : volume + ":" + word;
        }
    }

    /** Creates a snapshot that a schedule took on a host whose time zone is UTC. */
    public Snapshot(String id, Instant time, Quality quality, String series, boolean atRest) {
        this(id, time, quality, series, atRest, false, ZoneOffset.UTC);
    }

    public boolean isGood() {
        return quality == Quality.GOOD;
    }

    /** Returns the series as a number, which is higher for a later volume. */
    public long rank() {
        return series.isEmpty() ? 0 : Long.parseLong(series);
    }

    Snapshot inWholeSeconds() {
        return new Snapshot(id, time.truncatedTo(ChronoUnit.SECONDS), quality, series, atRest, manual, offset);
    }

    /** Returns what the series of a volume and of its restores have in common. */
    long family() {
        return rank() / FAMILY;
    }

    /** Returns this snapshot as it counts for a volume of the given series. */
    public Snapshot forSeries(long own) {
        return isGood() && rank() / FAMILY > own / FAMILY
                ? new Snapshot(id, time, Quality.OTHER_VOLUME, series, atRest, manual, offset)
                : this;
    }

    /** Returns the series of a new volume that has this generation, and comes after the volumes of these snapshots. */
    public static long firstSeries(long generation, List<Snapshot> earlier) {
        return FAMILY
                * earlier.stream().mapToLong(each -> each.rank() / FAMILY + 1).reduce(generation, Math::max);
    }

    /** Returns the series that a volume of the given one gets from a restore. */
    public static long nextSeries(long own, List<Snapshot> snapshots) {
        return snapshots.stream()
                        .mapToLong(Snapshot::rank)
                        .filter(rank -> rank / FAMILY == own / FAMILY)
                        .reduce(own, Math::max)
                + 1;
    }

    /** Returns whether there is anything to restore, though it may not be good. */
    public boolean hasFiles() {
        return quality != Quality.EMPTY;
    }

    /**
     * Returns the snapshot that a restore takes by default, from a list with the oldest first. The latest series counts, because the
     * host of an earlier one may have been given up and still be running.
     */
    public static Optional<Snapshot> newestGood(List<Snapshot> snapshots) {
        return snapshots.reversed().stream().filter(Snapshot::isGood).max(Comparator.comparingLong(Snapshot::rank));
    }

    /** Returns the snapshot with a short or full ID, or the newest good one for {@link #LATEST}. */
    public static Optional<Snapshot> select(List<Snapshot> snapshots, String id) {
        return id.equals(LATEST)
                ? newestGood(snapshots)
                : snapshots.stream()
                        .filter(snapshot -> id.startsWith(snapshot.id))
                        .findFirst();
    }

    /** Returns sentences, each after a space, that name the newest snapshot if a restore does not take it, and the last one that failed a drill. */
    public static String describePassedOver(List<Snapshot> snapshots) {
        if (snapshots.isEmpty()) {
            return "";
        }
        Snapshot newest = snapshots.getLast();
        String flaw =
                newest.isGood() ? "is of an earlier volume, whose host may still be running" : newest.quality.flaw;
        String passedOver = newestGood(snapshots).equals(Optional.of(newest))
                ? ""
                : " The newest snapshot, " + newest.id + " of " + newest.time + ", " + flaw + ".";
        return passedOver
                + snapshots.reversed().stream()
                        .filter(each -> each.quality == Quality.FAILED_DRILL && each.series.equals(newest.series))
                        .findFirst()
                        .filter(failed -> !failed.equals(newest))
                        .map(failed -> " Snapshot " + failed.id + " of " + failed.time
                                + " failed its drill, and later ones may have the same fault.")
                        .orElse("");
    }

    private boolean isInFuture(Instant now) {
        return time.isAfter(now.plus(Duration.ofHours(1)));
    }

    public String age(Instant now) {
        return isInFuture(now)
                ? "in the future"
                : Wording.age(time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
    }

    /** Returns a phrase such as {@code snapshot 1a2b3c4d of 2026-01-02T03:00:00Z, which is 5 hours old}. */
    public String describe(Instant now) {
        return "snapshot " + id + " of " + time + ", which is " + age(now) + (isInFuture(now) ? "" : " old")
                + (isGood() ? "" : " and " + quality.flaw);
    }
}
