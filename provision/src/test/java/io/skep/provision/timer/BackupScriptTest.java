package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.Snapshot.Quality;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the backup script as its schedule would. */
@Tag("long")
@Tag("tools")
class BackupScriptTest extends BackupScriptFixture {

    @Test
    void backs_up_after_the_command_and_forgets_only_its_own_snapshots() throws Exception {
        BackupSpec spec = install(STOP.with("command", Values.texts(List.of("sh", "-c", "echo 'a $dump' > dump")))
                .with("keep", Entries.NONE.with("last", Values.number(1))));
        assertThat(snapshots(spec)).isEmpty();
        initialize(spec);
        restic("backup --host shop --tag other " + VOLUME + "/_data");
        restic("backup --host shop --tag db --time '2020-01-02 03:04:05' calls running");

        run(TIMER + " now");

        List<Snapshot> snapshots = snapshots(spec).orElseThrow();
        assertThat(snapshots).extracting(Snapshot::quality).containsExactly(Quality.GOOD);
        assertThat(snapshots.getFirst().time())
                .isAfterOrEqualTo(record().lastGood().orElseThrow());
        assertThat(record().failure()).isEmpty();
        restic("restore --tag db --target restored latest");
        assertThat(run("cd restored; find . | sort; cat _data/dump").lines())
                .containsExactly(".", "./_data", "./_data/dump", "./_data/table", "a $dump");
        assertThat(restic("snapshots --no-lock")).contains("other");
        assertThat(run("cat calls").lines())
                .containsExactly(
                        "stop _data skep-copy stopped",
                        "start keeper _data skep-copy stopped",
                        "start plain _data skep-copy stopped");
        assertThatThrownBy(() -> snapshots(BackupSpec.of(spec("other", Entries.NONE))))
                .hasMessageEndingWith(": wrong password or no key found");
    }

    @Test
    void a_volume_with_many_files_prints_no_write_error_where_sigpipe_is_ignored() throws Exception {
        install(Entries.NONE);
        stubRestic(":");
        run("cd " + VOLUME + "/_data; seq -f %0200g 2000 | xargs touch");

        assertThat(run("trap '' PIPE; " + TIMER + " now 2>&1")).doesNotContain("find:");
    }

    @Test
    void no_incomplete_or_empty_snapshot_and_no_successor_pushes_out_a_good_one() throws Exception {
        BackupSpec spec = install(Entries.NONE.with("keep", Entries.NONE.with("last", Values.number(1))));
        initialize(spec);
        restic("backup --host shop --tag db calls");
        shell.stub("restic", "PATH=${PATH#*:} restic \"$@\" && { [ $1 != backup ] || exit 3; }");
        assertThat(failure()).contains("the snapshot is incomplete");
        run("rm restic " + VOLUME + "/_data/table");
        assertThat(failure()).contains("the volume has lost all its files");
        assertThat(record().lastGood()).isEmpty();

        run("ln -s 8 " + VOLUME + "/skep-series; echo new > " + VOLUME + "/_data/table; " + TIMER + " now");

        assertThat(snapshots(spec).orElseThrow())
                .map(snapshot -> snapshot.quality() + " " + snapshot.series())
                .containsExactly("GOOD ", "INCOMPLETE ", "EMPTY ", "GOOD 8");
    }

    @Test
    void a_volume_that_never_had_files_is_no_failure_and_has_no_good_backup() throws Exception {
        install(STOP);
        stubRestic(":");

        run("rm " + VOLUME + "/_data/table; mkdir " + VOLUME + "/_data/data; " + TIMER + " now");

        assertThat(record().lastGood()).isEmpty();
        assertThat(record().lastEmpty()).isPresent();
        assertThat(run("cat calls"))
                .as("a task whose data is elsewhere is not stopped")
                .isEmpty();
    }

    @Test
    void files_that_vanish_during_a_backup_lead_to_another_pass() throws Exception {
        install(Entries.NONE);
        String vanish =
                "echo 'error: lstat _data/temp: no such file or directory'; echo snapshot 1a2b3c4d saved; exit 3";
        stubRestic(vanish);
        assertThat(failure()).contains("the snapshot is incomplete");

        stubRestic("[ -e tried ] || { touch tried; " + vanish + "; }");
        run(TIMER + " now");

        assertThat(record().lastGood()).isPresent();
    }

    @Test
    void a_volume_that_is_wiped_during_its_backup_has_no_good_snapshot() throws Exception {
        install(Entries.NONE);
        stubRestic("echo 'processed 0 files, 0 B in 0:00'");

        assertThat(failure()).endsWith("the volume lost all its files meanwhile");
        assertThat(record().lastGood()).isEmpty();
    }

    @Test
    void files_in_a_volume_of_the_image_fail_the_backup_and_no_task_stops() throws Exception {
        install(STOP);
        stubRestic(":");
        run("""
                mkdir -p root/volumes/anonymous/_data; touch -d 2020-01-01 started
                touch -d 2019-01-01 root/volumes/anonymous/_data/rows
                printf '%s\\n' "$PWD/started" 'target /db/' 'volume db /db' 'volume anonymous /db/my data' > mounts""");
        assertThat(failure()).contains("the snapshot is incomplete", "VOLUME /db/my data,");
        assertThat(run("cat calls")).isEmpty();

        run("sed -i '1a target /db/my data/' mounts; " + TIMER + " now");
        assertThat(run("cat calls")).startsWith("stop");
    }

    @Test
    void a_link_in_place_of_the_data_is_not_backed_up() throws Exception {
        install(Entries.NONE);
        stubRestic(":");
        run("mv " + VOLUME + "/_data elsewhere; ln -s $PWD/elsewhere " + VOLUME + "/_data");

        assertThat(failure()).contains("_data is a symbolic link");
    }

    @Test
    void a_snapshot_from_the_future_pushes_out_nothing() throws Exception {
        install(Entries.NONE.with("keep", Entries.NONE.with("last", Values.number(1))));
        stubRestic(":");
        run("sed -i s/2020-/2079-/ restic");

        assertThat(failure()).startsWith("snapshot 5e6f7a8b is dated in the future");
        assertThat(directory.resolve("forgot")).doesNotExist();
    }

    @Test
    void a_snapshot_whose_tags_did_not_change_is_not_good() throws Exception {
        install(Entries.NONE);
        shell.stub("restic", "[ $1 != backup ] || echo snapshot 1a2b3c4d saved");

        assertThat(failure()).isEqualTo("restic could not change the tags of snapshot 1a2b3c4d");
        assertThat(record().lastGood()).isEmpty();
    }

    @Test
    void with_a_drill_nothing_is_forgotten_unless_the_last_one_passed() throws Exception {
        install(Entries.NONE
                .with("keep", Entries.NONE.with("last", Values.number(1)))
                .with("drill", Entries.NONE.with("command", Values.texts(List.of("true")))));
        stubRestic(":");
        String drill = "var/lib/skep/timers/volume-db.backup-drill";

        run(TIMER + " now; mkdir " + drill + "; ln -s 1 " + drill + "/good; ln -s no " + drill + "/failure; " + TIMER
                + " now");
        assertThat(directory.resolve("forgot")).doesNotExist();

        run("rm " + drill + "/failure; " + TIMER + " now");
        assertThat(directory.resolve("forgot")).exists();
    }

    @Test
    void the_snapshots_that_a_drill_proved_or_is_checking_outlast_keep() throws Exception {
        BackupSpec spec = install(Entries.NONE
                .with("keep", Entries.NONE.with("last", Values.number(1)))
                .with("drill", Entries.NONE.with("command", Values.texts(List.of("true")))));
        initialize(spec);
        restic("backup --host shop --tag db --time '2020-01-02 03:04:05' calls");
        restic("backup --host shop --tag db --time '2021-01-02 03:04:05' calls");
        restic("backup --host shop --tag db --time '2022-01-02 03:04:05' calls");
        List<Snapshot> before = snapshots(spec).orElseThrow();
        Snapshot proven = before.getFirst();
        run("mkdir -p run/skep-timers/volume-db.backup-drill; ln -s "
                + before.getLast().id() + " run/skep-timers/volume-db.backup-drill/checking");
        String drill = "var/lib/skep/timers/volume-db.backup-drill";

        run("mkdir " + drill + "; ln -s 1 " + drill + "/good; ln -s " + proven.id() + " " + drill + "/proven; " + TIMER
                + " now");

        List<Snapshot> left = snapshots(spec).orElseThrow();
        assertThat(left).hasSize(3).startsWith(proven, before.getLast());
        assertThat(left.getLast().time()).isAfterOrEqualTo(record().lastGood().orElseThrow());
    }

    @Test
    void without_the_command_only_files_at_rest_are_good_and_they_push_out_nothing() throws Exception {
        install(Entries.NONE
                .with("keep", Entries.NONE.with("last", Values.number(1)))
                .with("service", Values.text("absent"))
                .with("command", Values.texts(List.of("true"))));
        stubRestic(":");
        assertThat(failure()).contains("task1 uses the volume, but no task of absent ran the command");

        assertThat(run("rm running; " + TIMER + " now")).contains("no task is running");

        assertThat(record().lastGood()).isPresent();
        assertThat(directory.resolve("forgot")).doesNotExist();
    }

    @Test
    void a_snapshot_that_cannot_be_read_is_not_taken_for_none() throws Exception {
        BackupSpec spec = install(Entries.NONE);
        initialize(spec);
        restic("backup --host shop --tag db calls");
        run("find repository/snapshots -type f -exec chmod u+w {} + -exec truncate -s 50 {} +");

        assertThatThrownBy(() -> snapshots(spec)).hasMessageContaining("a snapshot cannot be read");
    }

    @Test
    void a_backup_on_demand_waits_for_the_timer() throws Exception {
        install(Entries.NONE);
        stubRestic(":");
        String lock = "run/skep-timers/volume-db.backup";

        run("mkdir -p " + lock + "; exec 7> " + lock + "/lock; flock 7; " + TIMER
                + " now 7>&- | { read -r line; echo $line > said; flock -u 7; cat; }");

        assertThat(run("cat said")).isEqualTo("waiting for the previous run to end\n");
        assertThat(record().lastGood()).isPresent();
    }

    @Test
    void the_timer_never_initializes_a_repository() throws Exception {
        install(Entries.NONE);

        assertThat(failure()).contains("restic unlock", "unable to open config file");
        assertThat(directory.resolve("repository")).doesNotExist();
    }

    @Test
    void a_repository_that_cannot_be_looked_at_does_not_count_as_absent() throws Exception {
        shell.stub("restic", "echo 'Fatal: unable to open config file: no such host' >&2; exit 1");

        assertThatThrownBy(() -> snapshots(install(Entries.NONE)))
                .isInstanceOf(RemoteException.class)
                .hasMessageEndingWith(": unable to open config file: no such host");
    }

    @Test
    void an_incomplete_copy_or_a_failed_command_is_not_backed_up() throws Exception {
        stubRestic("touch " + directory + "/backed-up");
        install(Entries.NONE.with("command", Values.texts(List.of("sh", "-c", "echo no such role >&2; exit 4"))));
        assertThat(failure()).isEqualTo("the command in task1 exited with 4: no such role");
        assertThat(run("cat journal")).startsWith("-t skep-volume-db.backup no such role");
        for (String change : List.of("ln -sfn 0", "rm")) {
            run(change + " " + VOLUME + "/skep-copy");
            assertThat(failure()).isEqualTo("this host has no complete copy of the volume");
        }
        assertThat(directory.resolve("backed-up")).doesNotExist();

        run("rm running; ln -s 1 " + VOLUME + "/skep-copy");
        assertThat(failure()).contains("the command failed the last time");

        install(Entries.NONE.with("command", Values.texts(List.of("true"))));
        run("touch running; " + TIMER + " now; rm running");
        assertThat(failure()).endsWith("the volume has not changed since it last ran");
        assertThat(run("touch -d yesterday var/lib/skep/timers/volume-db.backup/dumped; " + TIMER + " now"))
                .contains("no task is running");
        assertThat(directory.resolve("backed-up")).exists();
        assertThat(record().failure()).isEmpty();
    }

    @Test
    void a_failure_or_a_signal_returns_the_data_and_prunes_nothing() throws Exception {
        install(STOP.with("keep", Entries.NONE.with("last", Values.number(1))));
        run(BackupRecord.seedCommand(
                        "db",
                        List.of(new Snapshot(
                                "1", Instant.EPOCH, Quality.GOOD, "", false, false, false, ZoneOffset.UTC)),
                        Optional.empty())
                .line());
        for (Map.Entry<String, String> fault : Map.of(
                        "exit 3",
                        "the snapshot is incomplete, because some files could not be read",
                        "echo 'error: read rows: input/output error'",
                        "the snapshot is incomplete, because some files could not be read",
                        "echo 'Fatal: full'; echo more; exit 1",
                        "restic backup: Fatal: full",
                        "printf 'no route\\nmain.init\\n\\truntime/asm_amd64.s:1700\\n'; exit 1",
                        "restic backup: no route",
                        "kill $(cat " + directory + "/pid)",
                        "it was interrupted")
                .entrySet()) {
            stubRestic(fault.getKey());

            assertThat(failure()).isEqualTo(fault.getValue());
            assertThat(directory.resolve(VOLUME + "/_data/table")).exists();
            assertThat(record().lastGood()).contains(Instant.EPOCH);
        }
        assertThat(directory.resolve("forgot")).doesNotExist();
    }

    @Test
    void after_a_power_loss_the_next_minute_returns_the_data() throws Exception {
        install(STOP);
        stubRestic("cd " + directory + "; " + TIMER + "; readlink " + VOLUME + "/_data > during; kill -9 $(cat pid)");
        assertThat(failure()).isEqualTo("it was interrupted");
        assertThat(run("cat during; readlink " + VOLUME + "/_data").lines()).containsExactly("_data", "_data");

        run("rm -r run; " + TIMER);

        assertThat(directory.resolve(VOLUME + "/_data/table")).exists();
        assertThat(run("tail -n 1 calls")).startsWith("start keeper");
        assertThat(record().failure()).contains("it was interrupted");
    }

    @Test
    void waits_for_the_lock_of_a_shared_repository_and_records_without_a_disk() throws Exception {
        install(Entries.NONE);
        stubRestic("[ -e tried ] || { touch tried; echo 'repository is already locked'; exit 11; }");
        shell.stub("ln", "case $4 in */skep/timers/*) exit 1 ;; esac; exec /bin/ln \"$@\"");

        run(TIMER + " now");

        assertThat(record().lastGood()).isPresent();
    }

    @Test
    void a_backup_is_late_an_hour_after_its_time_unless_one_has_been_running_for_less_than_a_day() {
        Cron daily = Cron.parse("@daily", "UTC");
        Instant due = Instant.EPOCH.plus(Duration.ofDays(1));

        assertThat(BackupRecord.parse("installed 5").missed(daily, due.plusSeconds(3600)))
                .isEmpty();
        assertThat(BackupRecord.parse("installed 5").missed(daily, due.plusSeconds(3601)))
                .contains(due);
        assertThat(BackupRecord.parse("installed 5\ngood 86400").missed(daily, due.plusSeconds(3601)))
                .isEmpty();
        assertThat(BackupRecord.parse("good 5\nrunning 86400").missed(daily, due.plusSeconds(3601)))
                .isEmpty();
        assertThat(BackupRecord.parse("good 5\nrunning 86400").missed(daily, due.plusSeconds(86401)))
                .contains(due);
    }
}
