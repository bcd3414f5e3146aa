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

/** {@code skep stop}, {@code start} and {@code restart}, on a simulated swarm of three managers and two workers, and on one of one host. */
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
    void an_empty_world() {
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
    void a_stopped_host_has_no_task_and_the_next_apply_starts_it() throws IOException {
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
    void a_host_is_killed_where_its_driver_can_and_what_that_cannot_do_drains_nothing() throws IOException {
        applied(FIVE);

        assertThat(typed(1, "stop", "-save", "delta", "-auto-approve")).contains("cannot be saved");
        assertThat(tasksOn("delta")).isPositive();
        assertThat(typed(0, "stop", "-kill", "delta", "-auto-approve"))
                .containsSubsequence("Drain delta: done", "Kill host delta (simulated): done");
    }

    @Test
    void a_host_that_is_started_takes_tasks_again() throws IOException {
        applied(FIVE);
        typed(0, "stop", "delta", "alpha", "-auto-approve");

        assertThat(typed(0, "start", "delta", "alpha", "-auto-approve"))
                .contains("Start host delta (simulated): done", "Have delta take tasks: done")
                .contains("alpha, delta are started.");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void managers_that_stay_are_always_a_majority() throws IOException {
        applied(FIVE);

        assertThat(typed(8, "stop", "alpha", "bravo", "-auto-approve"))
                .contains("without alpha, bravo only 1 of 3 managers would answer", "-all");
        typed(0, "stop", "alpha", "-auto-approve");
        assertThat(typed(8, "stop", "bravo", "-auto-approve")).contains("no majority");
        assertThat(typed(8, "restart", "bravo", "-auto-approve")).contains("Bring the others back first");
        assertThat(context.swarms()).allMatch(swarm -> swarm.holds());
    }

    @Test
    void the_whole_fleet_stops_and_comes_back() throws IOException {
        applied(FIVE);

        assertThat(typed(0, "stop", "-all", "-auto-approve"))
                .containsSubsequence("Stop host charlie", "Stop host delta")
                .doesNotContain("Drain");
        assertThat(typed(0, "start", "-all", "-auto-approve")).contains("Wait for host echo: done");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void hosts_are_restarted_one_after_the_other() throws IOException {
        applied(FIVE);

        assertThat(typed(0, "restart", "-all", "-auto-approve"))
                .containsSubsequence(
                        "Drain alpha: done",
                        "Stop host alpha (simulated): done",
                        "Start host alpha (simulated): done",
                        "Check that alpha starts containers: done",
                        "Wait until alpha is back in the swarm: done",
                        "Have alpha take tasks: done",
                        "Drain bravo: done");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void the_only_manager_may_be_restarted_and_stops_with_all_hosts_only() throws IOException {
        applied(ONE);

        assertThat(typed(0, "restart", "alpha", "-auto-approve")).doesNotContain("Drain");
        assertThat(typed(8, "stop", "alpha", "-auto-approve")).contains("only 0 of 1 managers", "type it with -all");
        typed(0, "stop", "-all", "-auto-approve");
        typed(0, "start", "-all", "-auto-approve");
        assertThat(typed(0, "plan")).contains("No changes.");
    }

    @Test
    void nothing_is_done_before_somebody_agrees_and_hosts_are_named() throws IOException {
        applied(ONE);

        assertThat(typed(1, "restart", "alpha")).contains("Shall alpha be restarted?", "restart alpha -auto-approve");
        assertThat(typed(1, "stop")).contains("Which hosts?");
        assertThat(typed(1, "start", "alpha", "-all")).contains("Which hosts?");
        assertThat(typed(1, "start", "zulu")).contains("No host is called zulu");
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

    /** What was printed, without the line breaks of people's screens. */
    private String typed(int exit, String... words) {
        Left left = skep.type(words);
        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(exit);
        return (left.out() + " " + left.err()).replaceAll("\\s+", " ");
    }

    /** Has the swarm miss a host that is off, and the host's engine start with it: a simulated machine that is off only answers nobody. */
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
