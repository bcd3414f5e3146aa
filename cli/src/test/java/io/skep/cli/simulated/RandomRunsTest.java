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
 * Random topologies, operations, faults and kills, one seed a run. How many: {@code -Dskep.runs=N}, else 300, or 1,000,000 with {@code ./dev soak};
 * a twentieth as many are {@link Crowded} besides, and as many {@link Stormy}. Where to begin: {@code -Dskep.seed=S}. What breaks a promise is made as small as it gets and written into {@code target/scenarios}; put
 * the file among the scenarios of the tests to keep it.
 */
@Tag("soak")
class RandomRunsTest {

    private static final long RUNS = Long.getLong("skep.runs", Boolean.getBoolean("skep.soak") ? 1_000_000 : 300);
    private static final long FIRST = Long.getLong("skep.seed", 1);
    private static final int ENOUGH = 3;
    private static final long TOLD = 10_000;
    /** A run takes a fraction of a second. One that hangs is told with its seed and with where it waits. */
    private static final Duration HUNG = Duration.ofMinutes(5);

    private final Queue<String> broken = new ConcurrentLinkedQueue<>();
    private final AtomicLong next = new AtomicLong(FIRST);
    private final AtomicLong done = new AtomicLong();
    private final long start = System.nanoTime();

    @Test
    void every_promise_is_kept_in_every_run() throws Exception {
        play(new Series("random", Scenario::random, RUNS));
    }

    @Test
    void every_promise_is_kept_where_much_comes_together() throws Exception {
        play(new Series("crowded", Crowded::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void every_promise_is_kept_in_storms_and_beside_a_second_apply() throws Exception {
        play(new Series("stormy", Stormy::scenario, Math.ceilDiv(RUNS, 20)));
    }

    @Test
    void every_guarantee_holds_while_nodes_are_replaced() throws Exception {
        play(new Series("replacing", Replacements::scenario, Math.ceilDiv(RUNS, 10)));
    }

    @Test
    void every_guarantee_holds_when_the_topology_asks_for_the_impossible() throws Exception {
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

    /** A million runs are long: who waits for them sees how far they are. */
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
