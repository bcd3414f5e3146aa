package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kills a process before and after every write of the state and the journal, and verifies that the next process resumes
 * from there.
 */
class KilledEverywhereTest {

    private static final String SMALL = "alpha=manager bravo=manager charlie=manager delta=worker +web=1 :version=28.5";
    private static final String LARGE =
            "alpha=manager bravo=manager charlie=manager delta=worker echo=worker +web=3 :version=28.5";
    private static final String NEWER =
            "alpha=manager bravo=manager charlie=manager delta=worker +web=1 :size=large :version=29.0";

    private static final String FEW = "alpha=manager delta=worker :version=28.5";
    private static final String SURGING = SMALL.replace("+web=1", "+web=4") + " :order=start-first";

    private static final String PINNED = SMALL + " :subnet=10.9.0.0/24";

    private static Operation apply(String shape, int kill) {
        return new Operation("apply", shape, kill, "");
    }

    @ParameterizedTest
    @CsvSource({
        "create, 60",
        "scale, 10",
        "upgrade, 15",
        "alone, 15",
        "open, 15",
        "network, 10",
        "pinned, 10",
        "destroy, 50",
        "certify, 10",
        "rotate, 10",
        "drain, 10",
        "activate, 5",
        "rebalance, 5"
    })
    void an_apply_killed_at_any_write_is_completed_by_the_next(String which, int atLeast) throws Exception {
        AtomicInteger next = new AtomicInteger(1);
        AtomicInteger last = new AtomicInteger(Integer.MAX_VALUE);
        Queue<String> broken = new ConcurrentLinkedQueue<>();
        List<Callable<Void>> workers = new ArrayList<>();
        for (int worker = 0; worker < Runtime.getRuntime().availableProcessors(); worker++) {
            String name = which + worker;
            workers.add(() -> {
                for (int at = next.getAndIncrement(); at <= last.get(); at = next.getAndIncrement()) {
                    if (!killed(which, at, name, broken)) {
                        last.accumulateAndGet(at, Math::min);
                    }
                }
                return null;
            });
        }
        AllDone.of(workers);
        assertThat(broken).isEmpty();
        assertThat(last.get()).as("number of kill points").isGreaterThan(atLeast);
    }

    /** Runs the scenario with the given kill point, and returns whether the process lived long enough to be killed. */
    private static boolean killed(String which, int at, String name, Queue<String> broken) throws Exception {
        Scenario scenario = at(which, at);
        AtomicBoolean killed = new AtomicBoolean();
        Optional<Scenario.Violation> violation = scenario.play(name, () -> killed.set(true));
        violation.ifPresent(each -> broken.add(each + "\n" + scenario));
        return killed.get();
    }

    private static String before(String which) {
        return switch (which) {
            case "alone" -> FEW + " :autolock=true";
            case "open" -> SMALL + " :autolock=true";
            case "pinned" -> PINNED;
            case "drain", "activate", "rebalance" -> SURGING;
            case "certify" -> FEW;
            case "rotate" -> FEW + " :tls=0";
            default -> SMALL;
        };
    }

    private static Scenario at(String which, int at) {
        List<Operation> operations = new ArrayList<>();
        if (!which.equals("create")) {
            operations.add(apply(before(which), 0));
        }
        if (which.equals("activate") || which.equals("rebalance")) {
            operations.add(new Operation("drain", "delta", 0, ""));
        }
        if (which.equals("rebalance")) {
            operations.add(new Operation("activate", "delta", 0, ""));
        }
        operations.add(
                switch (which) {
                    case "create" -> apply(SMALL, -at);
                    case "scale" -> apply(LARGE, -at);
                    case "upgrade" -> apply(NEWER, -at);
                    case "alone" -> apply(FEW + " :autolock=true :version=29.0", -at);
                    case "open" -> apply(NEWER, -at);
                    case "certify" -> apply(FEW + " :tls=0", -at);
                    case "rotate" -> apply(FEW + " :tls=1", -at);
                    case "network" -> apply(SMALL + " :mtu=1400", -at);
                    case "pinned" -> apply(PINNED + " :mtu=1400", -at);
                    case "drain", "activate" -> new Operation(which, "delta", -at, "");
                    case "rebalance" -> new Operation(which, "", -at, "");
                    default -> new Operation("destroy", "", -at, "");
                });
        if (List.of("drain", "activate", "rebalance").contains(which)) {
            // Repeat the command without a kill. The scenario then ends with an apply, as usual.
            operations.add(operations.getLast().unkilled());
        }
        return new Scenario(operations);
    }
}
