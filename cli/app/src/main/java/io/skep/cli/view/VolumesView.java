package io.skep.cli.view;

import io.skep.cli.health.TimerHealth;
import io.skep.cli.health.VolumeHealth;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.volume.VolumeUsage;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders declared volumes and their snapshots, for {@code skep volume} and {@code skep status}. */
public record VolumesView(Instant now) {

    /** Returns the table of {@code skep status} after an empty line, if there are volumes. */
    String status(List<VolumeHealth> volumes) {
        Table table = table(volumes, List.of(), _ -> List.of());
        return table.isEmpty() ? "" : "\n" + table.render();
    }

    public String list(List<VolumeUsage> volumes) {
        Map<VolumeHealth, String> sizes = new HashMap<>();
        volumes.forEach(usage ->
                sizes.put(usage.volume(), usage.bytes().map(Wording::bytes).orElse("unknown")));
        Table table = table(
                volumes.stream().map(VolumeUsage::volume).toList(),
                List.of("SIZE"),
                volume -> List.of(sizes.getOrDefault(volume, "")));
        Table old = new Table("OLD COPY", "HOST", "SIZE");
        for (VolumeUsage usage : volumes) {
            usage.oldCopies()
                    .forEach(copy -> old.addRow(copy.name(), copy.host().label(), Wording.bytes(copy.bytes())));
        }
        List<String> unread = volumes.stream()
                .flatMap(usage -> usage.unread().stream())
                .map(Address::label)
                .distinct()
                .toList();
        return table.isEmpty()
                ? "The state has no declared volumes. A volume block with a host declares one."
                : (table.render()
                                + (old.isEmpty() ? "" : "\n" + old.render())
                                + (unread.isEmpty()
                                        ? ""
                                        : "\nThe copies on " + Wording.list(unread, 5) + " could not be read."))
                        .stripTrailing();
    }

    /** Has a column for drills only if a volume has one. */
    private Table table(List<VolumeHealth> volumes, List<String> titles, Function<VolumeHealth, List<String>> cells) {
        int timers = volumes.stream().anyMatch(volume -> volume.drills().isPresent()) ? 2 : 1;
        Table table = new Table(row(
                List.of("VOLUME", "HOST", "STATUS"),
                titles,
                Stream.of("LAST GOOD BACKUP", "LAST PROVEN RESTORE").limit(timers)));
        for (VolumeHealth volume : volumes) {
            table.addRow(row(
                    List.of(volume.name(), volume.host().label(), volume.statusWord()),
                    cells.apply(volume),
                    Stream.of(
                                    volume.backups().map(this::describe).orElse("no backups"),
                                    volume.drills().map(this::describe).orElse("no drill"))
                            .limit(timers)));
        }
        return table;
    }

    private static String[] row(List<String> first, List<String> middle, Stream<String> last) {
        return Stream.of(first, middle, last.toList()).flatMap(List::stream).toArray(String[]::new);
    }

    private String describe(TimerHealth timer) {
        String last = timer.lastGood().map(time -> age(time) + " ago").orElse("none yet");
        if (timer.record().isEmpty()) {
            return "unknown";
        } else if (timer.runningSince().isPresent()) {
            return last + " (one is running)";
        } else if (timer.failure().isPresent()) {
            return last + " (the last one failed)";
        } else if (timer.missed().isPresent()) {
            return last + " (late)";
        }
        return last + (timer.foundNoFiles() ? " (the volume is empty)" : "");
    }

    private String age(Instant time) {
        return Wording.age(time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
    }

    public String snapshots(List<Snapshot> snapshots) {
        long latest = snapshots.stream()
                .filter(Snapshot::isGood)
                .mapToLong(Snapshot::rank)
                .max()
                .orElse(0);
        Table table = new Table("SNAPSHOT", "TIME", "AGE", "STATUS");
        snapshots.forEach(snapshot -> table.addRow(
                snapshot.id(),
                snapshot.time().toString(),
                snapshot.age(now),
                snapshot.quality().word()
                        + (snapshot.atRest() ? " (at rest)" : "")
                        + (snapshot.rank() < latest ? " (earlier volume)" : "")));
        return table.isEmpty() ? "The volume has no snapshots." : table.render().stripTrailing();
    }

    public static String snapshotsJson(List<Snapshot> snapshots) {
        return document(
                "snapshots",
                snapshots.stream()
                        .map(snapshot -> JsonWriter.object()
                                .with("id", snapshot.id())
                                .with("time", snapshot.time().toString())
                                .with("status", snapshot.quality().word())
                                .with("series", snapshot.rank())
                                .with("at_rest", snapshot.atRest())));
    }

    public static String listJson(List<VolumeUsage> volumes) {
        return document(
                "volumes",
                volumes.stream()
                        .map(usage -> json(usage.volume())
                                .with("bytes", usage.bytes().orElse(null))
                                .with(
                                        "old_copies",
                                        usage.oldCopies().stream()
                                                .map(copy -> Map.of(
                                                        "name", copy.name(),
                                                        "host", copy.host().toString(),
                                                        "bytes", copy.bytes()))
                                                .map(TreeMap::new)
                                                .toList())
                                .with(
                                        "unread_hosts",
                                        usage.unread().stream()
                                                .map(Address::toString)
                                                .toList())));
    }

    private static String document(String key, Stream<JsonWriter.Fields> items) {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", "1.0")
                .with(key, items.map(JsonWriter.Fields::map).toList())
                .map());
    }

    static JsonWriter.Fields json(VolumeHealth volume) {
        return JsonWriter.object()
                .with("address", volume.address().toString())
                .with("name", volume.name())
                .with("host", volume.host().toString())
                .with("status", volume.statusWord())
                .with("backup", volume.backups().map(VolumesView::json).orElse(null))
                .with("drill", volume.drills().map(VolumesView::json).orElse(null));
    }

    private static Map<String, ?> json(TimerHealth timer) {
        return JsonWriter.object()
                .with("cron", timer.schedule().text())
                .with("time_zone", timer.schedule().zone().getId())
                .with("known", timer.record().isPresent())
                .with("last_good", format(timer.lastGood()))
                .with("last_error", timer.failure().orElse(""))
                .with("running_since", format(timer.runningSince()))
                .with("missed_run", format(timer.missed()))
                .map();
    }

    private static @Nullable String format(Optional<Instant> time) {
        return time.map(Instant::toString).orElse(null);
    }
}
