package io.skep.cli.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.skep.cli.health.TimerHealth;
import io.skep.cli.health.VolumeHealth;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.Cron;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.timer.BackupRecord;
import io.skep.swarm.health.ServiceDetails;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.health.VolumeListing;
import io.skep.swarm.health.VolumeListing.ListedVolume;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import io.skep.swarm.service.task.TaskInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeRowTest {

    private static final Optional<Address> A = Optional.of(Address.parse("host.a"));
    private static final Optional<Address> B = Optional.of(Address.parse("host.b"));

    @Test
    void each_volume_has_its_host_and_the_services_that_mount_it() {
        Entries attributes = Entries.NONE.with(
                "mount",
                new Value.Items(List.of(
                        mount("volume", "data"),
                        mount("volume", "slot-{{.Task.Slot}}"),
                        mount("cluster", "group:fast"),
                        mount("bind", "spare"))));
        TaskInfo task = new TaskInfo("t", "db", 1, "b", B, "running", "running", Optional.empty(), "", "db:1", "");
        SwarmOverview swarm = new SwarmOverview(
                Address.parse("host.a"),
                new SwarmStatus("s", "a", List.of(), List.of(), List.of(), Optional.empty(), List.of()),
                List.of(task),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of("db", new ServiceDetails(attributes, "", Map.of())));
        List<ListedVolume> listed = List.of(
                new ListedVolume("data", "local", A, "", false),
                new ListedVolume("slot-1", "local", B, "", false),
                new ListedVolume("spare", "local", B, "", true),
                new ListedVolume("disk", "csi", Optional.empty(), "fast", true));

        assertThat(VolumeRow.list(listed, Optional.of(swarm), List.of()))
                .map(row ->
                        row.name() + " " + row.kind() + " " + row.hostIds() + " " + row.services() + " " + row.status())
                .containsExactly(
                        "data local [host.a] [db] tasks run elsewhere",
                        "data local [host.b] [db] in use",
                        "disk cluster [host.b] [db] in use",
                        "slot-1 local [host.b] [db] in use",
                        "spare external [host.b] [] no service");
    }

    @Test
    void a_declared_volume_has_its_backups_and_is_shown_even_if_it_is_lost() {
        Cron daily = Cron.parse("@daily", "UTC");
        Optional<Instant> good = Optional.of(Instant.EPOCH);
        Optional<Instant> none = Optional.empty();
        BackupRecord failed =
                new BackupRecord(good, good, none, none, Optional.of("no space"), Optional.empty(), false);
        BackupRecord passed = new BackupRecord(good, good, none, none, Optional.empty(), Optional.empty(), false);
        List<VolumeHealth> declared = List.of(
                new VolumeHealth(
                        Address.parse("volume.db"),
                        "db",
                        A.get(),
                        Status.ACTIVE,
                        Optional.of(new TimerHealth(daily, Optional.of(failed), good)),
                        Optional.of(new TimerHealth(daily, Optional.of(passed), none))),
                new VolumeHealth(
                        Address.parse("volume.gone"),
                        "gone",
                        B.get(),
                        Status.LOST,
                        Optional.of(new TimerHealth(daily, Optional.empty(), none)),
                        Optional.empty()));

        assertThat(VolumeRow.list(List.of(new ListedVolume("db", "local", A, "", false)), Optional.empty(), declared))
                .extracting(
                        VolumeRow::kind, VolumeRow::status, row -> row.backup().orElseThrow(), VolumeRow::drill)
                .containsExactly(
                        tuple(
                                "declared",
                                "no service",
                                new VolumeRow.BackupCell(good, "failed", Tone.WARNING),
                                Optional.of(new VolumeRow.BackupCell(good, "", Tone.IDLE))),
                        tuple(
                                "declared",
                                "lost",
                                new VolumeRow.BackupCell(Optional.empty(), "unknown", Tone.WARNING),
                                Optional.empty()));
    }

    @Test
    void a_host_that_cannot_be_read_keeps_its_last_volumes() {
        ListedVolume kept = new ListedVolume("data", "local", A, "", false);
        VolumeListing earlier =
                new VolumeListing(List.of(kept, new ListedVolume("removed", "local", B, "", false)), List.of());

        assertThat(new VolumeListing(List.of(), A.stream().toList())
                        .completedBy(earlier)
                        .volumes())
                .containsExactly(kept);
    }

    private static Value mount(String type, String source) {
        return Values.textEntries(Map.of("type", type, "source", source));
    }
}
