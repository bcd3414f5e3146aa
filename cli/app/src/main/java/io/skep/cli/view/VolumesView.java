package io.skep.cli.view;

import io.skep.cli.health.VolumeHealth;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.volume.VolumeUsage;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.provision.timer.BackupRecord;
import io.skep.swarm.data.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders declared volumes and their snapshots, for {@code skep volume} and {@code skep status}. */
public record VolumesView(Instant now) {

    /** Returns the table of {@code skep status} after an empty line, if there are volumes. */
    String status(List<VolumeHealth> volumes) {
        Table table = new Table("VOLUME", "HOST", "STATUS", "LAST GOOD BACKUP");
        volumes.forEach(
                volume -> table.addRow(volume.name(), volume.host().label(), volume.statusWord(), backup(volume)));
        return table.isEmpty() ? "" : "\n" + table.render();
    }

    public String list(List<VolumeUsage> volumes) {
        Table table = new Table("VOLUME", "HOST", "STATUS", "SIZE", "LAST GOOD BACKUP");
        Table old = new Table("OLD COPY", "HOST", "SIZE");
        for (VolumeUsage usage : volumes) {
            VolumeHealth volume = usage.volume();
            table.addRow(
                    volume.name(),
                    volume.host().label(),
                    volume.statusWord(),
                    usage.bytes().map(Wording::bytes).orElse("unknown"),
                    backup(volume));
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

    private String backup(VolumeHealth volume) {
        if (volume.record().isEmpty()) {
            return volume.schedule().isEmpty() ? "no backups" : "unknown";
        }
        return volume.lastBackup().map(time -> age(time) + " ago").orElse("none yet")
                + (volume.isBackingUp()
                        ? " (one is running)"
                        : volume.backupFailure().isPresent()
                                ? " (the last one failed)"
                                : volume.missed().isPresent() ? " (late)" : "");
    }

    private String age(Instant time) {
        return Wording.age(time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
    }

    public String snapshots(List<Snapshot> snapshots) {
        Table table = new Table("SNAPSHOT", "TIME", "AGE");
        snapshots.forEach(
                snapshot -> table.addRow(snapshot.id(), snapshot.time().toString(), age(snapshot.time())));
        return table.isEmpty() ? "The volume has no snapshots." : table.render().stripTrailing();
    }

    public static String snapshotsJson(List<Snapshot> snapshots) {
        return document(
                "snapshots",
                snapshots.stream()
                        .map(snapshot -> JsonWriter.object()
                                .with("id", snapshot.id())
                                .with("time", snapshot.time().toString())));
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
                .with(
                        "backup",
                        volume.schedule()
                                .map(cron -> JsonWriter.object()
                                        .with("cron", cron.text())
                                        .with("time_zone", cron.zone().getId())
                                        .with("known", volume.record().isPresent())
                                        .with("last_good", format(volume.lastBackup()))
                                        .with(
                                                "last_error",
                                                volume.backupFailure().orElse(""))
                                        .with(
                                                "running_since",
                                                format(volume.record().flatMap(BackupRecord::runningSince)))
                                        .with("missed_run", format(volume.missed()))
                                        .map())
                                .orElse(null));
    }

    private static @Nullable String format(Optional<Instant> time) {
        return time.map(Instant::toString).orElse(null);
    }
}
