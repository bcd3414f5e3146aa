package io.skep.cli.view;

import io.skep.cli.health.TimerHealth;
import io.skep.cli.health.VolumeHealth;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.volume.OldCopies;
import io.skep.cli.volume.VolumeUsage;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.Wording;
import io.skep.swarm.volume.copy.OldCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Renders declared volumes and their snapshots, for {@code skep volume} and {@code skep status}. */
public record VolumesView(Instant now) {

    /**
     * Returns an empty line and the volume table of {@code skep status}, or an empty string if there are no volumes.
     */
    String status(List<VolumeHealth> volumes) {
        Table table = table(volumes, List.of(), _ -> List.of());
        return table.isEmpty() ? "" : "\n" + table.render();
    }

    /** Returns the output of {@code skep volume list}: the declared volumes, and then the old copies. */
    public String list(List<VolumeUsage> volumes, OldCopies old) {
        Map<VolumeHealth, String> sizes = new HashMap<>();
        volumes.forEach(usage ->
                sizes.put(usage.volume(), usage.bytes().map(Wording::bytes).orElse("unknown")));
        Table table = table(
                volumes.stream().map(VolumeUsage::volume).toList(),
                List.of("SIZE"),
                volume -> List.of(sizes.getOrDefault(volume, "")));
        String declared = table.isEmpty()
                ? "The state has no declared volumes. A volume block with a host declares one.\n"
                : table.render();
        List<String> unread = old.unread().stream().map(Address::label).toList();
        String unreadNote =
                unread.isEmpty() ? "" : "\nThe copies on " + Wording.list(unread, 5) + " could not be read.";
        return (declared + oldCopies(old.copies()) + unreadNote).stripTrailing();
    }

    private String oldCopies(List<OldCopy> copies) {
        Table table = new Table("OLD COPY", "HOST", "SIZE", "IN USE UNTIL");
        copies.forEach(copy -> table.addRow(
                copy.name(),
                copy.host().label(),
                Wording.bytes(copy.bytes()),
                copy.time().map(time -> age(time) + " ago").orElse("unknown")
                        + (copy.isStranded() ? " (stranded)" : "")));
        String stranded = copies.stream().anyMatch(OldCopy::isStranded)
                ? "\nA stranded copy was left on a host that was given up. It may have writes that its volume lacks."
                : "";
        return table.isEmpty()
                ? ""
                : "\n" + table.render() + stranded + "\n`skep volume restore VOLUME -copy=NAME` brings a copy back."
                        + " `skep volume erase NAME` frees its space.\n";
    }

    /**
     * Builds the table of volumes. The extra columns come before the column for backups. There is a column for restore
     * drills only if some volume has a drill.
     */
    private Table table(
            List<VolumeHealth> volumes, List<String> extraTitles, Function<VolumeHealth, List<String>> extraCells) {
        boolean hasDrills = volumes.stream().anyMatch(volume -> volume.drills().isPresent());
        List<String> titles = new ArrayList<>(List.of("VOLUME", "HOST", "STATUS"));
        titles.addAll(extraTitles);
        titles.add("LAST GOOD BACKUP");
        if (hasDrills) {
            titles.add("LAST PROVEN RESTORE");
        }

        Table table = new Table(titles.toArray(String[]::new));
        for (VolumeHealth volume : volumes) {
            List<String> cells =
                    new ArrayList<>(List.of(volume.name(), volume.host().label(), volume.statusWord()));
            cells.addAll(extraCells.apply(volume));
            cells.add(volume.backups().map(this::describe).orElse("no backups"));
            if (hasDrills) {
                cells.add(volume.drills().map(this::describe).orElse("no drill"));
            }
            table.addRow(cells.toArray(String[]::new));
        }
        return table;
    }

    /** Returns the age of the last good backup or drill, and a note about the latest run if there is one to make. */
    private String describe(TimerHealth timer) {
        String last = timer.lastGood().map(time -> age(time) + " ago").orElse("none yet");
        if (timer.record().isEmpty()) {
            return timer.lastGood().isPresent() ? last : timer.hasNoGoodSnapshot() ? "none" : "unknown";
        } else if (timer.runningSince().isPresent()) {
            return last + (timer.trouble().isPresent() ? " (one is stuck)" : " (one is running)");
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

    /**
     * Returns the output of {@code skep volume snapshots}.
     *
     * @param own the snapshots that were taken under the current names of the topology and the volume
     * @param others the snapshots that may be this volume's too, from before the topology or the volume was renamed
     * @param all whether to list {@code others}. If false, they are only counted, unless {@code own} is empty.
     */
    public String snapshots(List<Snapshot> own, List<SnapshotListing.Other> others, boolean all) {
        if (others.isEmpty()) {
            return snapshots(own);
        } else if (!all && !own.isEmpty()) {
            return snapshots(own) + "\n\nThe repository also has " + Wording.count(others.size(), "snapshot")
                    + " under other names. -all lists them.";
        }
        Table table = new Table("SNAPSHOT", "TIME", "AGE", "TOPOLOGY", "VOLUME");
        others.forEach(other -> table.addRow(
                other.snapshot().id(),
                other.snapshot().time().toString(),
                other.snapshot().age(now),
                ControlCharacters.escapeName(other.topology()),
                ControlCharacters.escapeName(other.volume())));
        return snapshots(own) + "\n\nThese were taken under other names. A restore takes one only by its ID.\n\n"
                + table.render().stripTrailing();
    }

    private String snapshots(List<Snapshot> snapshots) {
        // If a volume was destroyed and created again under the same name, the new volume's snapshots have a higher
        // rank. Snapshots below the highest rank of a good snapshot are marked as those of an earlier volume.
        long latest = snapshots.stream()
                .filter(Snapshot::isGood)
                .mapToLong(Snapshot::rank)
                .max()
                .orElse(0);
        Table table = new Table("SNAPSHOT", "TIME", "AGE", "RUN", "STATUS");
        snapshots.forEach(snapshot -> table.addRow(
                snapshot.id(),
                snapshot.time().toString(),
                snapshot.age(now),
                snapshot.manual() ? "manual" : "scheduled",
                snapshot.quality().word()
                        + (snapshot.atRest() ? " (at rest)" : "")
                        + (snapshot.unchecked() ? " (may be torn)" : "")
                        + (snapshot.rank() < latest ? " (earlier volume)" : "")));
        return table.isEmpty() ? "The volume has no snapshots." : table.render().stripTrailing();
    }

    public static String snapshotsJson(List<Snapshot> own, List<SnapshotListing.Other> others) {
        return JsonWriter.toJson(document()
                .withEach("snapshots", own, VolumesView::json)
                .withEach(
                        "other_names",
                        others,
                        other -> json(other.snapshot())
                                .with("topology", other.topology())
                                .with("volume", other.volume())));
    }

    private static JsonWriter.Fields json(Snapshot snapshot) {
        return JsonWriter.object()
                .with("id", snapshot.id())
                .with("time", snapshot.time().toString())
                .with("status", snapshot.quality().word())
                .with("series", snapshot.rank())
                .with("at_rest", snapshot.atRest())
                .with("unchecked", snapshot.unchecked())
                .with("manual", snapshot.manual());
    }

    public static String listJson(List<VolumeUsage> volumes, OldCopies old) {
        return JsonWriter.toJson(document()
                .withEach("volumes", volumes, usage -> json(usage, old))
                .withEach("old_copies", old.copies(), VolumesView::json)
                .with("unread_hosts", old.unread()));
    }

    private static JsonWriter.Fields json(VolumeUsage usage, OldCopies old) {
        List<OldCopy> own = old.copies().stream()
                .filter(copy -> copy.volume().equals(usage.volume().name()))
                .toList();
        return json(usage.volume())
                .with("bytes", usage.bytes())
                .withEach("old_copies", own, VolumesView::json)
                .with("unread_hosts", old.unread());
    }

    private static JsonWriter.Fields json(OldCopy copy) {
        return JsonWriter.object()
                .with("bytes", copy.bytes())
                .with("host", copy.host().toString())
                .with("name", copy.name())
                .with("volume", copy.volume())
                .with("stranded", copy.isStranded())
                .with("time", copy.time());
    }

    private static JsonWriter.Fields document() {
        return JsonWriter.object().with("format_version", "1.0");
    }

    static JsonWriter.Fields json(VolumeHealth volume) {
        return JsonWriter.object()
                .with("address", volume.address().toString())
                .with("name", volume.name())
                .with("host", volume.host().toString())
                .with("status", volume.statusWord())
                .with("backup", volume.backups().map(VolumesView::json))
                .with("drill", volume.drills().map(VolumesView::json));
    }

    private static JsonWriter.Fields json(TimerHealth timer) {
        return JsonWriter.object()
                .with("cron", timer.schedule().text())
                .with("time_zone", timer.schedule().zone().getId())
                .with("known", timer.record().isPresent())
                .with("last_good", timer.lastGood())
                .with("last_good_snapshot", timer.newestSnapshot().map(Snapshot::id))
                .with("last_error", timer.failure().orElse(""))
                .with("running_since", timer.runningSince())
                .with("missed_run", timer.missed());
    }
}
