package io.skep.plans.schedule;

import io.skep.plans.apply.Ownership;
import io.skep.plans.schedule.Snapshot.Quality;
import io.skep.plans.text.value.ValuePrinter;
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
 * The snapshots of a repository, sorted into those of one volume and the rest. Each list has the oldest first.
 *
 * <p>A snapshot has the topology's name as its restic host, and that name can change after a destroy. So the snapshots that skep asks
 * for also have the state's lineage as a tag. For example, the last backup of topology {@code shop} has the lineage {@code L}. If the
 * same state is then applied as {@code store}, it recognizes that snapshot, and the others of its series under the name {@code shop}.
 *
 * @param others the good snapshots of other volumes and topologies
 */
public record SnapshotListing(List<Snapshot> own, List<Other> others) {

    public static final SnapshotListing NONE = new SnapshotListing(List.of(), List.of());

    private static final String SERIES = "series:";
    private static final String LINEAGE = "lineage:";
    private static final String MANUAL = "run:manual";
    private static final String AT_REST = "at-rest";

    /** A snapshot that was taken under other names. */
    public record Other(String topology, String volume, Snapshot snapshot) {

        /** Returns a phrase such as {@code volume db of topology "shop"}. */
        public String source() {
            return "volume " + volume + " of topology " + ValuePrinter.quote(topology);
        }
    }

    private record Entry(String topology, String volume, Snapshot snapshot, List<String> tags) {

        String origin() {
            return topology + "/" + snapshot.family();
        }
    }

    /** Reads the output of {@code restic snapshots --json}. */
    static SnapshotListing parse(JsonNode listed, Ownership owner, String volume) {
        // Changing a tag copies the snapshot, and append-only storage keeps the original. Only the later quality
        // counts.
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
        Set<String> ownOrigins = entries.stream()
                .filter(entry -> entry.volume().equals(volume) && entry.tags().contains(LINEAGE + owner.lineage()))
                .map(Entry::origin)
                .collect(Collectors.toSet());

        List<Snapshot> own = new ArrayList<>();
        List<Other> others = new ArrayList<>();
        for (Entry entry : entries) {
            Snapshot snapshot = entry.snapshot().inWholeSeconds();
            if (entry.volume().equals(volume)
                    && (entry.topology().equals(owner.topology()) || ownOrigins.contains(entry.origin()))) {
                own.add(snapshot);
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
                .filter(tag -> tag.matches(SERIES + "\\d{1,18}"))
                .map(tag -> tag.substring(SERIES.length()))
                .findFirst()
                .orElse("");
        Snapshot snapshot = new Snapshot(
                id.substring(0, Math.min(8, id.length())),
                time.toInstant(),
                qualityOf(tags, volume).orElse(Quality.INCOMPLETE),
                series,
                tags.contains(AT_REST),
                tags.contains(MANUAL),
                time.getOffset());
        return new Entry(json.path("hostname").asString(owner.topology()), volume, snapshot, tags);
    }

    private static Optional<Quality> qualityOf(List<String> tags, String volume) {
        return Stream.of(Quality.values())
                .filter(quality -> tags.contains(quality.tag(volume)))
                .findFirst();
    }

    /** Returns the volume of a good snapshot, or an empty string for any other and for one that skep did not take. */
    private static String otherVolume(JsonNode json, List<String> tags) {
        boolean holdsVolume = json.at("/paths/0").asString("").endsWith("/_data");
        return tags.stream()
                .filter(tag -> holdsVolume && !tag.contains(":") && !tag.equals(AT_REST))
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the snapshots that may hold this volume's data from before a renaming. Either the topology was renamed,
     * and they have the volume's name. Or the volume was renamed, and they have a name that this topology no longer
     * declares.
     */
    public List<Other> possiblyRenamed(String topology, String volume, Collection<String> declared) {
        return others.stream()
                .filter(other -> other.topology().equals(topology)
                        ? !declared.contains(other.volume())
                        : other.volume().equals(volume))
                .toList();
    }

    /** Returns the snapshot with an ID, under whatever names, or the volume's newest good one for {@link Snapshot#LATEST}. */
    public Optional<Snapshot> select(String id) {
        return Snapshot.select(own, id).or(() -> other(id).map(Other::snapshot));
    }

    public Optional<Other> other(String id) {
        return others.stream()
                .filter(other -> id.startsWith(other.snapshot().id()))
                .findFirst();
    }
}
