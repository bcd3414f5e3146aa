package io.skep.cli.scenarios.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.skep.cli.scenarios.harness.ConcurrentTasks;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.plans.soak.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random topologies, operations, faults and kills, with one seed per run.
 *
 * <p>{@code -Dskep.runs=N} sets the number of base runs. The default is 100, or 1,000,000 with {@code ./dev soak}. The
 * {@link CrowdedScenarios} and {@link StormyScenarios} series each add one twentieth of that number. {@code -Dskep.seed=S} sets the first
 * seed.
 *
 * <p>A scenario that violates an invariant is shrunk and written to {@code target/scenarios}. To keep it as a
 * regression test, copy the file to the stored test scenarios.
 */
@Tag("soak")
public class RandomRunsTest {

    private static final long RUNS = Long.getLong("skep.runs", Soak.size(100, 1_000_000));
    private static final long FIRST_SEED = Long.getLong("skep.seed", 1);
    private static final int MAX_FAILURES = 3;
    private static final long PROGRESS_INTERVAL = 10_000;
    /** A run normally takes a fraction of a second. A run that hangs is reported with its seed and stack trace. */
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(5);

    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong nextSeed = new AtomicLong(FIRST_SEED);
    private final AtomicLong completedRuns = new AtomicLong();
    private final long startNanos = System.nanoTime();

    @Test
    void invariants_hold_in_random_runs() throws Exception {
        runSeries(new Series("random", Scenario::random, RUNS));
    }

    @Test
    void invariants_hold_with_many_changes_in_one_apply() throws Exception {
        runSeries(new Series("crowded", CrowdedScenarios::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void invariants_hold_under_disruptions_and_a_concurrent_apply() throws Exception {
        runSeries(new Series("stormy", StormyScenarios::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void invariants_hold_while_nodes_are_replaced() throws Exception {
        runSeries(new Series("replacing", ReplacementScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_when_the_topology_is_impossible_to_apply() throws Exception {
        runSeries(new Series("mistaken", MisconfigurationScenarios::scenario, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_while_the_placement_of_tasks_changes() throws Exception {
        runSeries(new Series("placing", PlacementScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_on_public_addresses_and_behind_firewalls() throws Exception {
        runSeries(new Series("exposed", ExposureScenarios::scenario, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_while_tunnels_change() throws Exception {
        runSeries(new Series("tunnel", SettingScenarios::withTunnels, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void invariants_hold_while_host_settings_change() throws Exception {
        runSeries(new Series("setting", SettingScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_while_the_source_of_restic_changes() throws Exception {
        runSeries(new Series("restic", ResticScenarios::scenario, Math.ceilDiv(RUNS, 30)));
    }

    @Test
    void invariants_hold_in_the_long_runs_of_real_hosts() throws Exception {
        runSeries(new Series("long", LongScenarios::scenario, Math.min(Math.ceilDiv(RUNS, 300), 500)));
    }

    @Test
    void invariants_hold_in_the_long_runs_with_a_declared_volume() throws Exception {
        runSeries(new Series(
                "long declared",
                seed -> LongScenarios.scenario(seed, LongScenarios.EDITS, true),
                Math.min(Math.ceilDiv(RUNS, 300), 500)));
    }

    @Test
    void invariants_hold_while_declared_volumes_move() throws Exception {
        runSeries(new Series("moving", VolumeScenarios::scenario, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_with_the_objects_of_a_provider() throws Exception {
        runSeries(new Series("providing", ProviderScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_with_protected_blocks_targets_and_failed_creates() throws Exception {
        runSeries(new Series("protecting", ProtectionScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_while_some_resources_go_for_good_and_others_come() throws Exception {
        runSeries(new Series("losing", LossScenarios::scenario, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_while_a_host_stays_down_or_cut_off() throws Exception {
        runSeries(new Series("outage", OutageScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_when_a_release_meets_a_frozen_or_stopped_engine() throws Exception {
        runSeries(new Series("reviving", DeadEngineScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_when_releases_are_rolled_back() throws Exception {
        runSeries(new Series("rolling back", RollbackScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_while_stacks_are_rolled_back_and_images_go_missing() throws Exception {
        runSeries(new Series("releasing", ReleaseScenarios::scenario, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_with_commands_between_applies() throws Exception {
        runSeries(new Series("commanding", CommandScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_with_commands_amid_moves_and_outages() throws Exception {
        runSeries(new Series("mixed", CommandScenarios::mixed, Math.ceilDiv(RUNS, 15)));
    }

    @Test
    void invariants_hold_while_nodes_keep_images() throws Exception {
        runSeries(new Series("keeping", KeptImageScenarios::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_while_tasks_take_time_to_stop() throws Exception {
        runSeries(new Series("graceful", GraceScenarios::scenario, Math.ceilDiv(RUNS, 8)));
    }

    @Test
    void invariants_hold_for_data_in_undeclared_and_anonymous_volumes() throws Exception {
        runSeries(new Series("hurried", DataScenarios::scenario, Math.ceilDiv(RUNS, 8)));
    }

    @Test
    void advice_works_after_disasters() throws Exception {
        runSeries(new Series("disastrous", DisasterScenarios::scenario, Math.min(Math.ceilDiv(RUNS, 40), 5_000)));
    }

    private record Series(String name, LongFunction<Scenario> scenarios, long runs) {}

    private void runSeries(Series series) throws Exception {
        List<Callable<Void>> workers = new ArrayList<>();
        for (int worker = 0; worker < Runtime.getRuntime().availableProcessors(); worker++) {
            String name = "worker" + worker;
            workers.add(() -> runWorker(series, name));
        }
        ConcurrentTasks.runAll(workers);
        assertThat(failures).as("of %d runs", series.runs()).isEmpty();
        assertThat(nextSeed.get()).isGreaterThanOrEqualTo(FIRST_SEED + series.runs());
    }

    private Void runWorker(Series series, String name) throws InterruptedException, IOException {
        for (long seed = nextSeed.getAndIncrement();
                seed < FIRST_SEED + series.runs() && failures.size() < MAX_FAILURES;
                seed = nextSeed.getAndIncrement()) {
            try {
                Scenario scenario = series.scenarios().apply(seed);
                Optional<Scenario.Violation> violation =
                        assertTimeoutPreemptively(RUN_TIMEOUT, () -> scenario.run(name));
                if (violation.isPresent()) {
                    failures.add(
                            report(seed, scenario.shrink(name, violation.get().invariant()), name));
                }
            } catch (RuntimeException | Error failure) {
                failures.add("seed " + seed + ": " + stackTraceOf(failure)
                        + series.scenarios().apply(seed));
            }
            printProgress(series, completedRuns.incrementAndGet());
        }
        return null;
    }

    private static String stackTraceOf(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    /** Prints progress at intervals, because a million runs take a long time. */
    private void printProgress(Series series, long runs) {
        if (runs % PROGRESS_INTERVAL == 0 || runs == series.runs()) {
            System.out.printf(
                    "%s runs: %,d of %,d from seed %d, %d s, %d violations%n",
                    series.name(),
                    runs,
                    series.runs(),
                    FIRST_SEED,
                    Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
                    failures.size());
        }
    }

    private static String report(long seed, Scenario shrunk, String name) throws InterruptedException, IOException {
        Scenario.Violation violation = shrunk.run(name).orElseThrow();
        String text = "# " + violation.invariant() + ", found with seed " + seed + "\n" + shrunk;
        Path directory = Path.of("target", "scenarios");
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(violation.invariant() + "-" + seed + ".txt"), text);
        return "seed " + seed + ": " + violation + "\n" + text;
    }
}
