package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code skep stop}, {@code start} and {@code restart} on a simulated swarm of three managers and two workers,
 * and on a single-host swarm.
 */
class PowerTest {

    private static final String ONE = """
            skep { name = "shop" }
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            service "web" { image = "web:1" }
            """;

    private static final String FIVE = """
            skep { name = "shop" }
            host "manager" {
              for_each = toset(["alpha", "bravo", "charlie"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "worker" {
              for_each = toset(["delta", "echo"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            service "web" {
              image    = "web:1"
              replicas = 5
            }
            """;

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), context, new FakePace());

    @BeforeEach
    void create_empty_simulation() {
        context.close();
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, new Missed());
        skep = new SimulatedSkep(directory, context, pace);
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void stop_drains_the_host_and_the_next_apply_starts_it() throws IOException {
        applied(FIVE);

        assertThat(typed(0, "stop", "delta", "-auto-approve"))
                .containsSubsequence("Drain delta: done", "Stop host delta (simulated): done", "delta is stopped.")
                .contains("start delta");
        assertThat(tasksOn("delta")).isZero();
        assertThat(typed(0, "plan"))
                .containsPattern("ready += false -> true")
                .containsPattern("availability += \"drain\" -> \"active\"");

        typed(0, "apply", "-auto-approve");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void kills_a_host_and_refuses_an_unsupported_mode_before_draining() throws IOException {
        applied(FIVE);

        assertThat(typed(1, "stop", "-save", "delta", "-auto-approve")).contains("cannot be saved");
        assertThat(tasksOn("delta")).isPositive();
        assertThat(typed(0, "stop", "-kill", "delta", "-auto-approve"))
                .containsSubsequence("Drain delta: done", "Kill host delta (simulated): done");
    }

    @Test
    void start_activates_the_node_again() throws IOException {
        applied(FIVE);
        typed(0, "stop", "delta", "alpha", "-auto-approve");

        assertThat(typed(0, "start", "delta", "alpha", "-auto-approve"))
                .contains("Start host delta (simulated): done", "Activate delta: done")
                .contains("alpha, delta are started.");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void refuses_to_stop_or_restart_managers_needed_for_quorum() throws IOException {
        applied(FIVE);

        assertThat(typed(8, "stop", "alpha", "bravo", "-auto-approve"))
                .contains("without alpha, bravo, only 1 of 3 managers would be reachable", "-all");
        typed(0, "stop", "alpha", "-auto-approve");
        assertThat(typed(8, "stop", "bravo", "-auto-approve")).contains("not a quorum");
        assertThat(typed(8, "restart", "bravo", "-auto-approve")).contains("Bring the other managers back online first");
        assertThat(context.swarms()).allMatch(swarm -> swarm.holds());
    }

    @Test
    void stops_and_starts_all_hosts() throws IOException {
        applied(FIVE);

        assertThat(typed(0, "stop", "-all", "-auto-approve"))
                .containsSubsequence("Stop host charlie", "Stop host delta")
                .doesNotContain("Drain");
        assertThat(typed(0, "start", "-all", "-auto-approve")).contains("Wait for host echo: done");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void restarts_hosts_one_at_a_time() throws IOException {
        applied(FIVE);

        assertThat(typed(0, "restart", "-all", "-auto-approve"))
                .containsSubsequence(
                        "Drain alpha: done",
                        "Stop host alpha (simulated): done",
                        "Start host alpha (simulated): done",
                        "Check that alpha can start containers: done",
                        "Wait until alpha is back in the swarm: done",
                        "Activate alpha: done",
                        "Drain bravo: done");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void the_only_manager_can_be_restarted_but_stops_only_with_the_all_flag() throws IOException {
        applied(ONE);

        assertThat(typed(0, "restart", "alpha", "-auto-approve")).doesNotContain("Drain");
        assertThat(typed(8, "stop", "alpha", "-auto-approve")).contains("only 0 of 1 managers", "run the command with -all");
        typed(0, "stop", "-all", "-auto-approve");
        typed(0, "start", "-all", "-auto-approve");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void requires_approval_and_valid_host_names() throws IOException {
        applied(ONE);

        assertThat(typed(1, "restart", "alpha")).contains("alpha will be restarted. Continue?", "restart alpha -auto-approve");
        assertThat(typed(1, "stop")).contains("Specify either host names or -all.");
        assertThat(typed(1, "start", "alpha", "-all")).contains("Specify either host names or -all.");
        assertThat(typed(1, "start", "zulu")).contains("Host zulu is not in the state");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    private void applied(String topology) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), topology);
        typed(0, "apply", "-auto-approve");
    }

    private long tasksOn(String host) {
        String node = context.engine(host).member().nodeId();
        return context.swarms().iterator().next().objects("tasks").stream()
                .filter(task -> task.path("NodeID").asString("").equals(node))
                .filter(task -> task.path("Status").path("State").asString("").equals("running"))
                .count();
    }

    /** Runs a command, asserts its exit code, and returns its output with all whitespace collapsed. */
    private String typed(int exit, String... words) {
        Left left = skep.type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(exit);
        return (left.out() + " " + left.err()).replaceAll("\\s+", " ");
    }

    /**
     * Disconnects a stopped host from the swarm, and restarts its engine when the host starts. By default, a stopped
     * simulated machine only stops responding to skep.
     */
    private final class Missed implements Fate {
        private final Set<String> off = ConcurrentHashMap.newKeySet();

        @Override
        public void before(String place, String act) {}

        @Override
        public void after(String place, String act) {
            if (act.equals("stop")) {
                off.add(place);
                context.cut(place, Duration.ofDays(365));
            } else if (Set.of("start", "create").contains(act) && off.remove(place)) {
                context.reboot(place, Duration.ofSeconds(5));
            }
        }
    }
}
