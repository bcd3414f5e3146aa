package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Scripts;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.SeriesEnd;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.Snapshot.Quality;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the timers of a host that was given up, against a real repository in which their series has ended. */
@Tag("long")
@Tag("tools")
class EndedSeriesScriptTest extends BackupScriptFixture {

    private static final Instant TAKEN = Instant.parse("2020-01-02T03:04:05Z");
    private static final Entries FIELDS = Entries.NONE
            .with("keep", Entries.NONE.with("last", Values.number(1)))
            .with("stop", Values.bool(true));
    private static final Entries WITH_DRILL =
            FIELDS.with("drill", Entries.NONE.with("command", Values.texts(List.of("false"))));

    @Test
    void the_timers_stop_nothing_add_nothing_and_remove_nothing() throws Exception {
        BackupSpec spec = withGoodSnapshot(WITH_DRILL);
        List<Snapshot> before = snapshots(spec).orElseThrow();
        endSeries(spec, /* seals= */ false);
        endSeries(spec, /* seals= */ false);
        write("drill", TimerFile.render(BackupScript.of(spec).getLast()));

        assertThat(failure()).startsWith("this copy is stranded");
        assertThat(run("mkdir -p /var/lib/skep/timers/volume-db.backup-drill; sh drill now 2>&1 || :"))
                .contains("this copy is stranded");
        assertThat(run("cat calls")).isEmpty();
        assertThat(snapshots(spec).orElseThrow()).isEqualTo(before);
        assertThat(restic("snapshots --compact")).contains("2 snapshots");
    }

    @Test
    void a_backup_that_is_running_when_its_series_ends_stays_incomplete() throws Exception {
        BackupSpec spec = withGoodSnapshot(FIELDS);
        String marker = "restic backup --host shop --tag db:ended,series:7000 --time '2020-01-02 03:04:05' table";
        String asCommand = ". " + directory + BackupScript.environmentOf("db") + "; " + marker + " --no-cache";
        install(FIELDS.with("stop", Values.bool(false)).with("command", Values.texts(List.of("sh", "command"))));
        Files.writeString(directory.resolve(VOLUME + "/_data/command"), asCommand);

        assertThat(failure()).startsWith("this copy is stranded");
        assertThat(snapshots(spec).orElseThrow())
                .map(Snapshot::quality)
                .containsExactly(Quality.GOOD, Quality.INCOMPLETE);
    }

    @Test
    void the_timer_of_release_0_5_neither_outranks_nor_removes_a_sealed_snapshot() throws Exception {
        BackupSpec spec = withGoodSnapshot(FIELDS);
        write("etc/skep/timers/volume-db.backup", earlier("backup"));
        endSeries(spec, /* seals= */ true);

        run(TIMER + " now");

        List<Snapshot> after = snapshots(spec).orElseThrow();
        assertThat(after).map(Snapshot::quality).containsExactly(Quality.GOOD, Quality.STRANDED);
        assertThat(Snapshot.newestGood(after).orElseThrow())
                .matches(good -> good.time().equals(TAKEN) && good.rank() == 7000);
    }

    @Test
    void the_end_of_another_series_stops_no_timer() throws Exception {
        BackupSpec spec = withGoodSnapshot(FIELDS);
        endSeries(spec, /* seals= */ false);

        run("ln -sfn 7001 " + VOLUME + "/skep-series; " + TIMER + " now");

        assertThat(snapshots(spec).orElseThrow()).hasSize(2).allMatch(Snapshot::isGood);
    }

    @Test
    void a_locked_repository_delays_nothing_and_gets_the_marker_later() throws Exception {
        BackupSpec spec = install(FIELDS);
        run("mkfifo written");
        shell.stub("restic", """
                cd "$(dirname "$0")"
                case $1 in
                  unlock) touch unlocked ;;
                  backup) [ -e unlocked ] || { echo 'repository is already locked' >&2; exit 1; }; echo "$@" > written ;;
                esac""");

        CommandResult result = run(new SeriesEnd(7000, TAKEN, /* seals= */ false).command(spec, "shop"));

        assertThat(result.stderr()).contains("the repository is locked");
        assertThat(run("timeout 60 cat written")).contains("db:ended,series:7000");
    }

    private BackupSpec withGoodSnapshot(Entries fields) throws Exception {
        BackupSpec spec = install(fields);
        initialize(spec);
        run("ln -s 7000 " + VOLUME + "/skep-series");
        restic("backup --host shop --tag db,series:7000 --time \"$(date -d " + TAKEN + " '+%F %T')\" calls");
        return spec;
    }

    private void endSeries(BackupSpec spec, boolean seals) throws Exception {
        CommandResult result = run(new SeriesEnd(7000, TAKEN, seals).command(spec, "shop"));
        assertThat(result.exitCode()).as(result.stderr()).isZero();
    }

    private static String earlier(String script) {
        return Scripts.loadVerbatim(EndedSeriesScriptTest.class, script + "-0.5.0.txt");
    }

    private void write(String path, String script) throws Exception {
        Files.writeString(directory.resolve(path), relocated(script));
    }
}
