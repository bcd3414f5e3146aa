package io.skep.swarm.volume.copy;

import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Snapshot;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A Docker volume named {@code VOLUME.old-TIME}, with the data that a declared volume had before it was moved, restored, replaced or
 * removed.
 *
 * @param bytes 0 unless it was measured
 */
public record OldCopy(String name, Address host, long bytes, Cause cause) {

    /** Why the data is out of use. It becomes {@link #OTHER} once the host has a volume of that name again. */
    public enum Cause {
        /** The volume's block was removed. */
        REMOVED,
        /** The volume was destroyed together with its host, a server that stays. */
        DESTROYED,
        /** The volume was restored or replaced while this host was away. This cause stays, and the copy has a keeper. */
        STRANDED,
        /** The volume has other data now, or is on another host. */
        OTHER;

        /** Returns the word that the host records. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Orders copies from oldest to newest. The length comes first, because a simulated host numbers its copies: 9 is
     * before 10.
     */
    public static final Comparator<OldCopy> BY_TIME =
            Comparator.comparingInt((OldCopy copy) -> copy.stamp().length()).thenComparing(OldCopy::stamp);

    private static final String INFIX = ".old-";
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss");

    static String nameAt(String volume, Instant time) {
        return volume + INFIX + STAMP.format(time.atOffset(ZoneOffset.UTC));
    }

    /**
     * Parses the old copies in the output of the host's volume script. Each has a line with its name, size and cause.
     */
    public static List<OldCopy> in(Address host, VolumeCopy.Answer answer) {
        return answer.all("copy").stream()
                .map(line -> line.split(" ", 3))
                .map(words -> new OldCopy(
                        words[0], host, Long.parseLong(words[1]), Cause.valueOf(words[2].toUpperCase(Locale.ROOT))))
                .toList();
    }

    /** Returns the name of the volume that had this data. */
    public String volume() {
        return name.substring(0, name.lastIndexOf(INFIX));
    }

    public boolean isStranded() {
        return cause == Cause.STRANDED;
    }

    /** Returns whether this is the last data of a volume that is gone, as opposed to data that other data has replaced. */
    public boolean awaitsItsVolume() {
        return cause == Cause.REMOVED || cause == Cause.DESTROYED;
    }

    public boolean isOlderThan(Optional<Snapshot> snapshot) {
        return snapshot.flatMap(saved -> time().filter(saved.time()::isAfter)).isPresent();
    }

    private String stamp() {
        return name.substring(name.lastIndexOf(INFIX) + INFIX.length());
    }

    /** Returns when the data was last in use. A simulated host only numbers its copies. */
    public Optional<Instant> time() {
        try {
            return Optional.of(LocalDateTime.parse(stamp(), STAMP).toInstant(ZoneOffset.UTC));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Returns the command that gives this data to a volume. */
    public String restoreCommand(String volume) {
        return "skep volume restore " + volume + " -copy=" + name;
    }
}
