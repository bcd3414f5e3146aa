package io.skep.cli.scenarios.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.ConcurrentTasks;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.plans.soak.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kills a process before and after every write of the state and the journal, and verifies that the next process resumes
 * from there. Outside {@code ./dev soak}, it tries every third of these points.
 */
@Tag("soak")
class KillAtEveryWriteTest {

    /** Odd, so that kills land both before and after writes. */
    private static final int STRIDE = Soak.size(3, 1);

    private static final String SMALL = "alpha=manager bravo=manager charlie=manager delta=worker +web=1 :version=28.5";
    private static final String LARGE =
            "alpha=manager bravo=manager charlie=manager delta=worker echo=worker +web=3 :version=28.5";
    private static final String UPGRADED =
            "alpha=manager bravo=manager charlie=manager delta=worker +web=1 :size=large :version=29.0";

    private static final String TWO_HOSTS = "alpha=manager delta=worker :version=28.5";
    private static final String SURGING = SMALL.replace("+web=1", "+web=4") + " :order=start-first";

    private static final String PINNED = SMALL + " :subnet=10.9.0.0/24";

    private static Operation apply(String shape, int killPoint) {
        return new Operation("apply", shape, killPoint, "");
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
        "destroy, 30",
        "redestroy, 30",
        "certify, 10",
        "rotate, 10",
        "revoke, 10",
        "rekey, 5",
        "drain, 10",
        "activate, 5",
        "rebalance, 5"
    })
    void an_apply_killed_at_any_write_is_completed_by_the_next(String variant, int minKillPoints) throws Exception {
        AtomicInteger nextKillPoint = new AtomicInteger(1);
        AtomicInteger lastKillPoint = new AtomicInteger(Integer.MAX_VALUE);
        Queue<String> violations = new ConcurrentLinkedQueue<>();
        List<Callable<Void>> workers = new ArrayList<>();
        for (int worker = 0; worker < Runtime.getRuntime().availableProcessors(); worker++) {
            String name = variant + worker;
            workers.add(() -> {
                for (int killPoint = nextKillPoint.getAndAdd(STRIDE);
                        killPoint <= lastKillPoint.get();
                        killPoint = nextKillPoint.getAndAdd(STRIDE)) {
                    if (!runAndKill(variant, killPoint, name, violations)) {
                        lastKillPoint.accumulateAndGet(killPoint, Math::min);
                    }
                }
                return null;
            });
        }
        ConcurrentTasks.runAll(workers);
        assertThat(violations).isEmpty();
        assertThat(lastKillPoint.get()).as("number of kill points").isGreaterThan(minKillPoints);
    }

    /** Runs the scenario with the given kill point, and returns whether the process lived long enough to be killed. */
    private static boolean runAndKill(String variant, int killPoint, String name, Queue<String> violations)
            throws Exception {
        Scenario scenario = buildScenario(variant, killPoint);
        AtomicBoolean killed = new AtomicBoolean();
        Optional<Scenario.Violation> violation = scenario.run(name, () -> killed.set(true));
        violation.ifPresent(each -> violations.add(each + "\n" + scenario));
        return killed.get();
    }

    private static String initialShape(String variant) {
        return switch (variant) {
            case "alone" -> TWO_HOSTS + " :autolock=true";
            case "open" -> SMALL + " :autolock=true";
            case "pinned" -> PINNED;
            case "drain", "activate", "rebalance" -> SURGING;
            case "certify" -> TWO_HOSTS;
            case "rotate", "revoke" -> TWO_HOSTS + " :tls=0";
            case "rekey" -> TWO_HOSTS;
            default -> SMALL;
        };
    }

    private static Scenario buildScenario(String variant, int killPoint) {
        List<Operation> operations = new ArrayList<>();
        if (!variant.equals("create")) {
            operations.add(apply(initialShape(variant), 0));
        }
        if (variant.equals("activate") || variant.equals("rebalance")) {
            operations.add(Operation.command("drain delta"));
        }
        if (variant.equals("rebalance")) {
            operations.add(Operation.command("activate delta"));
        }
        operations.add(
                switch (variant) {
                    case "create" -> apply(SMALL, -killPoint);
                    case "scale" -> apply(LARGE, -killPoint);
                    case "upgrade" -> apply(UPGRADED, -killPoint);
                    case "alone" -> apply(TWO_HOSTS + " :autolock=true :version=29.0", -killPoint);
                    case "open" -> apply(UPGRADED, -killPoint);
                    case "certify" -> apply(TWO_HOSTS + " :tls=0", -killPoint);
                    case "rotate" -> apply(TWO_HOSTS + " :tls=1", -killPoint);
                    case "revoke" -> apply(TWO_HOSTS + " :tls=0 :client=ann", -killPoint);
                    case "rekey" -> apply(TWO_HOSTS + " :ssh=1", -killPoint);
                    case "network" -> apply(SMALL + " :mtu=1400", -killPoint);
                    case "pinned" -> apply(PINNED + " :mtu=1400", -killPoint);
                    case "drain", "activate" -> new Operation("skep", variant + " delta", -killPoint, "");
                    case "rebalance" -> new Operation("skep", "rebalance -auto-approve", -killPoint, "");
                    default -> new Operation("destroy", "", -killPoint, "");
                });
        if (List.of("drain", "activate", "rebalance", "redestroy").contains(variant)) {
            // Repeat the command without a kill. The scenario then ends with an apply, as usual.
            operations.add(operations.getLast().withoutKill());
        }
        return new Scenario(operations);
    }
}
