package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the backup script as skep does, and checks what skep foresees of its retention against the real restic. */
@Tag("long")
@Tag("tools")
class ManualBackupScriptTest extends BackupScriptFixture {

    private static final String MANUAL = TIMER + " now manual L1";
    private static final String LAST = TIMER + " now last L1";
    private static final Entries DAILY = Entries.NONE.with("keep", Entries.NONE.with("daily", Values.number(2)));

    @Test
    void a_manual_snapshot_pushes_out_nothing_and_stays_for_a_week() throws Exception {
        BackupSpec spec = install(DAILY);
        initialize(spec);
        takeAt("8 days ago", "db,run:manual");
        takeAt("3 days ago", "db");
        takeAt("1 day ago", "db");
        takeAt("1 day ago 1 second", "db,run:manual");
        takeAt("1 day ago 2 seconds", "db,run:manual");
        List<Snapshot> before = snapshots(spec).orElseThrow();

        run(MANUAL);
        List<Snapshot> afterManual = snapshots(spec).orElseThrow();
        assertThat(afterManual).hasSize(6).containsAll(before);
        assertThat(afterManual.getLast()).matches(snapshot -> snapshot.manual() && snapshot.isGood());

        List<Snapshot> foreseen = spec.retention().removedAt(Instant.now(), afterManual);
        run(TIMER + " now");
        assertThat(foreseen).isEqualTo(before.subList(0, 2));
        assertThat(snapshots(spec).orElseThrow())
                .hasSize(5)
                .containsAll(afterManual.subList(2, 6))
                .doesNotContainAnyElementsOf(foreseen);
    }

    @Test
    void the_snapshots_of_a_former_name_are_known_by_the_lineage() throws Exception {
        BackupSpec spec = install(Entries.NONE);
        initialize(spec);
        run(TIMER + " now; " + LAST);

        assertThat(list(spec, new Ownership("store", "L1")).own()).hasSize(2);
        SnapshotListing stranger = list(spec, new Ownership("store", "L2"));
        assertThat(stranger.own()).isEmpty();
        assertThat(stranger.possiblyRenamed("store", "db", List.of("db")))
                .map(SnapshotListing.Other::source)
                .containsExactly("volume db of topology \"shop\"", "volume db of topology \"shop\"");
    }

    @Test
    void a_backup_fails_if_its_service_does_not_come_back() throws Exception {
        install(STOP.with("keep", Entries.NONE.with("last", Values.number(1))));
        stubRestic(":");
        run("touch stuck");

        assertThat(failure()).startsWith("the snapshot is saved, but service db has not come back");
        assertThat(record().lastGood()).isPresent();
        assertThat(directory.resolve("forgot")).doesNotExist();
    }

    @Test
    void no_task_is_stopped_on_a_full_disk() throws Exception {
        install(STOP);
        stubRestic(":");
        run("ln -s /dev/full " + VOLUME + "/room");

        assertThat(failure()).contains("is full, so the service was not stopped");
        assertThat(run("cat calls")).isEmpty();
    }

    @Test
    void the_last_backup_stops_what_still_runs_instead_of_the_command_and_awaits_nothing() throws Exception {
        install(Entries.NONE.with("command", Values.texts(List.of("false"))));
        stubRestic("echo \"$@\" > " + directory + "/arguments");

        run("touch stuck; " + LAST);

        assertThat(run("cat calls")).startsWith("stop");
        assertThat(run("cat arguments")).contains("run:manual,lineage:L1,at-rest");
        run("rm " + VOLUME + "/_data/table; " + LAST);
        assertThat(record().failure()).as("an empty volume has nothing to lose").isEmpty();
    }

    private void takeAt(String time, String tags) throws Exception {
        restic("backup --host shop --tag " + tags + " --time \"$(date -d '" + time + "' '+%F %T')\" calls");
    }

    private SnapshotListing list(BackupSpec spec, Ownership owner) throws Exception {
        BackupRepository repository = new BackupRepository(spec, owner, Address.parse("host.a"));
        return repository.snapshots(run(repository.listCommand())).orElseThrow();
    }
}
