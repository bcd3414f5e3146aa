package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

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
 * <p>{@code -Dskep.runs=N} sets the number of base runs. The default is 300, or 1,000,000 with {@code ./dev soak}. The
 * {@link Crowded} and {@link Stormy} series each add one twentieth of that number. {@code -Dskep.seed=S} sets the first
 * seed.
 *
 * <p>A scenario that violates an invariant is shrunk and written to {@code target/scenarios}. To keep it as a
 * regression test, copy the file to the stored test scenarios.
 */
@Tag("soak")
class RandomRunsTest {

    private static final long RUNS = Long.getLong("skep.runs", Boolean.getBoolean("skep.soak") ? 1_000_000 : 300);
    private static final long FIRST = Long.getLong("skep.seed", 1);
    private static final int ENOUGH = 3;
    private static final long TOLD = 10_000;
    /** A run normally takes a fraction of a second. A run that hangs is reported with its seed and stack trace. */
    private static final Duration HUNG = Duration.ofMinutes(5);

    private final Queue<String> broken = new ConcurrentLinkedQueue<>();
    private final AtomicLong next = new AtomicLong(FIRST);
    private final AtomicLong done = new AtomicLong();
    private final long start = System.nanoTime();

    @Test
    void invariants_hold_in_random_runs() throws Exception {
        play(new Series("random", Scenario::random, RUNS));
    }

    @Test
    void invariants_hold_with_many_changes_in_one_apply() throws Exception {
        play(new Series("crowded", Crowded::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void invariants_hold_under_disruptions_and_a_concurrent_apply() throws Exception {
        play(new Series("stormy", Stormy::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void invariants_hold_while_nodes_are_replaced() throws Exception {
        play(new Series("replacing", Replacements::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void invariants_hold_when_the_topology_is_impossible_to_apply() throws Exception {
        play(new Series("mistaken", Mistakes::scenario, Math.ceilDiv(RUNS, 15)));
    }

    private record Series(String name, LongFunction<Scenario> scenarios, long runs) {}

    private void play(Series series) throws Exception {
        List<Callable<Void>> workers = new ArrayList<>();
        for (int worker = 0; worker < Runtime.getRuntime().availableProcessors(); worker++) {
            String name = "worker" + worker;
            workers.add(() -> work(series, name));
        }
        AllDone.of(workers);
        assertThat(broken).as("of %d runs", series.runs()).isEmpty();
        assertThat(next.get()).isGreaterThanOrEqualTo(FIRST + series.runs());
    }

    private Void work(Series series, String name) throws InterruptedException, IOException {
        for (long seed = next.getAndIncrement();
                seed < FIRST + series.runs() && broken.size() < ENOUGH;
                seed = next.getAndIncrement()) {
            try {
                Scenario scenario = series.scenarios().apply(seed);
                Optional<Scenario.Violation> violation = assertTimeoutPreemptively(HUNG, () -> scenario.play(name));
                if (violation.isPresent()) {
                    broken.add(
                            report(seed, scenario.shrunk(name, violation.get().promise()), name));
                }
            } catch (RuntimeException | Error bug) {
                broken.add("seed " + seed + ": " + withCauses(bug)
                        + series.scenarios().apply(seed));
            }
            tell(series, done.incrementAndGet());
        }
        return null;
    }

    private static String withCauses(Throwable bug) {
        StringWriter text = new StringWriter();
        bug.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    /** Prints progress at intervals, because a million runs take a long time. */
    private void tell(Series series, long runs) {
        if (runs % TOLD == 0 || runs == series.runs()) {
            System.out.printf(
                    "%s runs: %,d of %,d from seed %d, %d s, %d violations%n",
                    series.name(),
                    runs,
                    series.runs(),
                    FIRST,
                    Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                    broken.size());
        }
    }

    private static String report(long seed, Scenario small, String name) throws InterruptedException, IOException {
        Scenario.Violation violation = small.play(name).orElseThrow();
        String text = "# " + violation.promise() + ", found with seed " + seed + "\n" + small;
        Path directory = Path.of("target", "scenarios");
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(violation.promise() + "-" + seed + ".txt"), text);
        return "seed " + seed + ": " + violation + "\n" + text;
    }
}
