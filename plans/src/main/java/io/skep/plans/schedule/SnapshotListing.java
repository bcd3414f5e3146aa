package io.skep.plans.schedule;

import io.skep.plans.apply.Ownership;
import io.skep.plans.schedule.Snapshot.Quality;
import io.skep.plans.text.value.ValuePrinter;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The snapshots of a restic repository, split into those of one volume and the rest. Each list has the oldest first.
 *
 * <p>skep stores the topology's name as a snapshot's restic host, and everything else in tags:
 *
 * <ul>
 * <li>The volume and the {@link Quality} share one tag. A good snapshot of volume {@code db} has the bare name,
 *     {@code db}. A flawed snapshot has a suffix, as in {@code db:incomplete}.
 * <li>{@code series:2001} is the <em>series</em>, a number that separates volumes which had the same name at different
 *     times. A new volume starts at a multiple of 1000, and each restore counts up. The series of one volume and its
 *     restores, such as 2000 and 2001, form a <em>family</em>.
 * <li>{@code run:manual} and {@code lineage:ID}, with the state's lineage, mark a backup that skep started outside the
 *     schedule: for {@code skep volume backup}, or before removing the volume.
 * <li>{@code at-rest} means that the backup's command was skipped, because nothing used the volume.
 * <li>{@code db:ended} and {@code sealed:2001} belong to a {@link SeriesEnd}.
 * </ul>
 *
 * <p>The lineage tag lets skep find a volume's snapshots after the topology is renamed. Suppose that topology
 * {@code shop} is destroyed, and the same state is then applied as {@code store}. All snapshots still have the host
 * {@code shop}, but the last backup has this state's lineage. So that snapshot counts as the volume's own, and so does
 * every snapshot of the volume that has the host {@code shop} and the same family.
 *
 * @param own the snapshots of the volume, of any quality
 * @param others the good snapshots of other volumes and topologies
 */
public record SnapshotListing(List<Snapshot> own, List<Other> others) {

    public static final SnapshotListing NONE = new SnapshotListing(List.of(), List.of());

    private static final String SERIES = "(series|sealed):\\d{1,18}";
    private static final String LINEAGE = "lineage:";
    private static final String MANUAL = "run:manual";
    private static final String AT_REST = "at-rest";

    /** A snapshot of another volume or topology, or of this volume before a renaming. */
    public record Other(String topology, String volume, Snapshot snapshot) {

        /** Returns a phrase such as {@code volume db of topology "shop"}. */
        public String source() {
            return "volume " + volume + " of topology " + ValuePrinter.quote(topology);
        }
    }

    private record Entry(String topology, String volume, Snapshot snapshot, List<String> tags) {

        /** Returns the <em>origin</em>: the topology name and the family, such as {@code shop/2} for series 2001. */
        String origin() {
            return topology + "/" + snapshot.family();
        }

        String series() {
            return topology + "/" + snapshot.rank();
        }
    }

    /** Reads the output of {@code restic snapshots --json}. */
    static SnapshotListing parse(JsonNode listed, Ownership owner, String volume) {
        // restic changes a tag by copying the snapshot. Append-only storage keeps the original too, so one backup can
        // be listed several times, with different qualities. The copy whose quality comes last in the Quality enum
        // counts, so GOOD wins over INCOMPLETE. FAILED_DRILL wins over GOOD, even if a later drill has passed.
        Map<String, Entry> byOriginal = new LinkedHashMap<>();
        for (JsonNode json : listed) {
            byOriginal.merge(
                    json.path("original").asString(json.path("id").asString("")),
                    entry(json, owner, volume),
                    BinaryOperator.maxBy(
                            Comparator.comparing(entry -> entry.snapshot().quality())));
        }
        List<Entry> entries = byOriginal.values().stream()
                .sorted(Comparator.comparing(entry -> entry.snapshot().time()))
                .toList();
        // One snapshot with this state's lineage identifies its whole family, whatever the topology was called then.
        Set<String> ownOrigins = entries.stream()
                .filter(entry -> entry.volume().equals(volume) && entry.tags().contains(LINEAGE + owner.lineage()))
                .map(Entry::origin)
                .collect(Collectors.toSet());
        Map<String, Instant> ends = entries.stream()
                .filter(entry -> entry.tags().contains(SeriesEnd.tag(volume)))
                .collect(Collectors.toMap(
                        Entry::series, entry -> entry.snapshot().time(), (first, _) -> first));

        List<Snapshot> own = new ArrayList<>();
        List<Other> others = new ArrayList<>();
        for (Entry entry : entries) {
            Snapshot snapshot = entry.snapshot().inWholeSeconds();
            boolean isOfThisTopology = entry.topology().equals(owner.topology()) || ownOrigins.contains(entry.origin());
            if (entry.volume().equals(volume) && isOfThisTopology) {
                own.add(snapshot.endingAt(ends.getOrDefault(entry.series(), Instant.MAX)));
            } else if (snapshot.isGood() && !entry.volume().isEmpty()) {
                others.add(new Other(entry.topology(), entry.volume(), snapshot));
            }
        }
        return new SnapshotListing(own, others);
    }

    private static Entry entry(JsonNode json, Ownership owner, String wanted) {
        List<String> tags =
                json.path("tags").valueStream().map(tag -> tag.asString("")).toList();
        String volume = qualityOf(tags, wanted).isPresent() ? wanted : otherVolume(json, tags);
        String id = json.path("id").asString("");
        OffsetDateTime time = OffsetDateTime.parse(json.path("time").asString(""));
        String series = tags.stream()
                .filter(tag -> tag.matches(SERIES))
                .map(tag -> tag.substring(tag.indexOf(':') + 1))
                .findFirst()
                .orElse("");
        Snapshot snapshot = new Snapshot(
                id.substring(0, Math.min(8, id.length())),
                time.toInstant(),
                qualityOf(tags, volume).orElse(Quality.INCOMPLETE),
                series,
                tags.contains(AT_REST),
                tags.contains(MANUAL),
                SnapshotMigration.isUnchecked(json.at("/paths/0").asString(""), volume) && !tags.contains(AT_REST),
                time.getOffset());
        return new Entry(json.path("hostname").asString(owner.topology()), volume, snapshot, tags);
    }

    private static Optional<Quality> qualityOf(List<String> tags, String volume) {
        return Stream.of(Quality.values())
                .filter(quality -> tags.contains(quality.tag(volume)))
                .findFirst();
    }

    /**
     * Returns the name of the volume that a good snapshot holds. That name is the only tag without a colon, apart from
     * {@code at-rest}.
     *
     * <p>Returns an empty string for a flawed snapshot, whose volume tag has a colon, as in {@code db:empty}. Also
     * returns an empty string if the snapshot's path does not end in {@code /_data}, because skep did not take that
     * snapshot.
     */
    private static String otherVolume(JsonNode json, List<String> tags) {
        boolean holdsVolume = json.at("/paths/0").asString("").endsWith("/_data");
        return tags.stream()
                .filter(tag -> holdsVolume && !tag.contains(":") && !tag.equals(AT_REST))
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the snapshots that may hold this volume's data from before a renaming. There are two cases:
     *
     * <ul>
     * <li>The topology was renamed: the snapshot is of another topology, and has this volume's name.
     * <li>The volume was renamed: the snapshot is of this topology, which no longer declares the snapshot's volume.
     * </ul>
     */
    public List<Other> possiblyRenamed(String topology, String volume, Collection<String> declared) {
        return others.stream()
                .filter(other -> other.topology().equals(topology)
                        ? !declared.contains(other.volume())
                        : other.volume().equals(volume))
                .toList();
    }

    /**
     * Returns the snapshot with the given ID, from either {@code own} or {@code others}. For {@link Snapshot#LATEST},
     * returns this volume's newest good snapshot.
     */
    public Optional<Snapshot> select(String id) {
        return Snapshot.select(own, id).or(() -> other(id).map(Other::snapshot));
    }

    public Optional<Other> other(String id) {
        return others.stream()
                .filter(other -> id.startsWith(other.snapshot().id()))
                .findFirst();
    }
}
