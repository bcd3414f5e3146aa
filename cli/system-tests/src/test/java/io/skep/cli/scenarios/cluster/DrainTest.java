package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code skep drain}, {@code skep activate} and {@code skep rebalance} on a simulated swarm of one manager and
 * three workers.
 */
@Tag("long")
class DrainTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm {
                role         = "manager"
                availability = "drain"
              }
            }
            host "worker" {
              for_each = toset(["delta", "echo", "foxtrot"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm {
                role   = "worker"
                labels = { disk = each.key == "delta" ? "ssd" : "hdd" }
              }
            }
            swarm {}
            service "web" {
              image    = "web:1"
              replicas = 6
              update { order = "start-first" }
            }
            """;

    private static final String SSD_SERVICE = """
            service "fast" {
              image       = "fast:1"
              replicas    = 2
              constraints = ["node.labels.disk==ssd"]
            }
            """;

    private final List<String> replicaShortfalls = new ArrayList<>();
    private boolean monitoring;

    @Override
    public Fate fate() {
        return new ReplicaMonitor();
    }

    @BeforeEach
    void createSwarm() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
        monitoring = true;
    }

    @Test
    void drain_moves_all_tasks_and_keeps_start_first_services_at_full_replicas() {
        RunResult result = expect(0, "drain", "delta", "host.worker[\"echo\"]");
        assertThat(result.out())
                .contains("Drain delta: done", "Drain echo: done")
                .contains(
                        "delta, echo are drained. The drain lasts, through any apply",
                        "activate delta 'host.worker[\"echo\"]'");
        assertThat(tasksPerHost()).isEqualTo(Map.of("foxtrot", 6L));
        assertThat(replicaShortfalls).isEmpty();
        assertThat(skep.run("drain", "delta").out()).contains("delta is already drained. Nothing to do.");
    }

    @Test
    void each_generation_is_named_after_the_command_that_wrote_it() {
        skep.run("drain", "delta");
        skep.run("activate", "delta");
        skep.run("destroy", "-auto-approve");

        assertThat(skep.run("state", "generations").out().lines().map(line -> line.split(" +", -1)[1]))
                .containsExactly("initial", "apply", "drain", "activate", "destroy");
    }

    @Test
    void a_drain_lasts_through_any_apply_until_the_node_is_activated() throws IOException {
        skep.run("drain", "delta");

        RunResult plan = expect(0, "plan", "-detailed-exitcode");
        RunResult status = skep.run("status");
        ExpectedWarnings.assertRaised(ClusterWarnings.NODE_STAYS_DRAINED, unwrap(plan.out()));
        assertThat(unwrap(plan.out())).contains("delta was drained by `skep drain`", "skep activate delta");
        assertThat(status.out())
                .contains(
                        "delta: its node was drained by `skep drain`: it has taken no tasks since 2",
                        " activate delta");

        succeed("apply", "-auto-approve");
        // The turn of an engine's restart ends by giving the node its availability.
        writeTopology(TOPOLOGY.replace("engine {}", "engine { log_driver = \"local\" }"));
        assertThat(succeed("apply", "-auto-approve")).contains("Set the labels and availability of delta");
        succeed("apply", "-auto-approve");
        assertThat(availability("delta")).isEqualTo("drain");

        succeed("activate", "delta");
        assertThat(availability("delta")).isEqualTo("active");
        assertThat(succeed("plan")).contains("No changes.").doesNotContain("drained");
    }

    @Test
    void the_node_that_replaces_a_drained_one_takes_tasks() {
        skep.run("drain", "delta");
        monitoring = false;

        succeed("apply", "-auto-approve", "-replace=host.worker[\"delta\"]");

        assertThat(availability("delta")).isEqualTo("active");
        assertThat(succeed("plan")).contains("No changes.").doesNotContain("drained");
    }

    @Test
    void a_drain_that_matches_the_topology_is_not_a_change() throws IOException {
        skep.run("drain", "delta");
        writeTopology(TOPOLOGY.replace(
                "role   = \"worker\"",
                "role   = \"worker\"\n    availability = each.key == \"delta\" ? \"drain\" : \"active\""));

        assertThat(skep.run("plan").out()).contains("No changes.");
        assertThat(skep.run("activate", "delta").out())
                .contains("delta is active again. The topology sets a different availability for delta");
    }

    @Test
    void rebalance_moves_tasks_to_a_reactivated_host() {
        skep.run("drain", "delta");

        succeed("activate", "delta");
        assertThat(skep.run("activate", "delta").out()).contains("already active");
        assertThat(skep.run("plan").out()).contains("No changes.");
        assertThat(tasksPerHost()).isEqualTo(Map.of("echo", 3L, "foxtrot", 3L));

        RunResult unapproved = expect(1, "rebalance");
        assertThat(unapproved.out())
                .contains("~ service.web (start-first, 1 at a time): delta has 0, echo has 3, foxtrot has 3");
        assertThat(unapproved.err()).contains("rebalance -auto-approve");
        assertThat(skep.run("rebalance", "web", "-json").out())
                .contains("{\"type\":\"rebalance\",\"services\":[{\"address\":\"service.web\"")
                .contains("\"tasks\":{\"delta\":0,\"echo\":3,\"foxtrot\":3}");

        RunResult rebalanced = expect(0, "rebalance", "-auto-approve");
        assertThat(rebalanced.out()).contains("Rebalance the tasks of service web", "Rebalanced 1 service.");
        assertThat(tasksPerHost()).isEqualTo(Map.of("delta", 2L, "echo", 2L, "foxtrot", 2L));

        int changes = changeCount();
        assertThat(skep.run("rebalance").out()).contains("evenly distributed", "No changes.");
        assertThat(changeCount()).isEqualTo(changes);
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void rebalance_gives_up_after_three_attempts_if_the_swarm_keeps_an_uneven_placement() {
        swarm().favours(world.engine("delta").member().nodeId());
        skep.run("drain", "echo");
        skep.run("activate", "echo");
        assertThat(tasksPerHost()).isEqualTo(Map.of("delta", 4L, "foxtrot", 2L));

        RunResult first = skep.run("rebalance", "-auto-approve");
        RunResult second = skep.run("rebalance", "-auto-approve");

        assertThat(first.exit()).as(first.out() + first.err()).isZero();
        assertThat(tasksPerHost()).isEqualTo(Map.of("delta", 6L));
        assertThat(second.exit()).isZero();
        assertThat(second.out()).contains("the swarm chose this placement in the last rebalance", "No changes.");
    }

    @Test
    void refuses_a_drain_that_would_cost_a_service_tasks_unless_forced() throws IOException {
        writeTopology(TOPOLOGY + SSD_SERVICE);
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
        monitoring = false;

        RunResult refused = skep.run("drain", "delta");
        RunResult allWorkers = skep.run("drain", "delta", "echo", "foxtrot");

        assertThat(refused.exit()).isEqualTo(8);
        assertThat(unwrap(refused.err()))
                .contains(
                        "service fast needs 2 tasks, but the other nodes can run at most 0",
                        "node.labels.disk==ssd",
                        "-force");
        assertThat(allWorkers.exit()).isEqualTo(8);
        assertThat(allWorkers.err()).contains("no other node accepts tasks");
        assertThat(availability("delta")).isEqualTo("active");

        succeed("drain", "delta", "-force");
        assertThat(availability("delta")).isEqualTo("drain");
    }

    @Test
    void rolls_back_a_drain_whose_replacement_tasks_do_not_start() {
        // No node can pull the image, so replacement tasks fail to start.
        swarm().lacks(image());

        RunResult refused = expect(6, "drain", "delta");
        assertThat(refused.out() + refused.err())
                .contains("the replacements for the node's tasks did not start", "Fix the problem", " drain ");
        assertThat(availability("delta")).isEqualTo("active");
        assertThat(replicaShortfalls).isEmpty();

        swarm().has(image());
        succeed("drain", "delta");
        assertThat(availability("delta")).isEqualTo("drain");
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void rejects_unknown_hosts_and_services_and_invalid_flags() {
        swarm().makeByHand("services", EngineJson.object().put("Name", "theirs"));

        assertThat(skep.run("drain", "zulu").err()).contains("Host zulu is not in the state", "delta, echo");
        assertThat(skep.run("drain", "detla").err()).contains("Did you mean \"delta\"?");
        assertThat(skep.run("drain", "delta", "-surge=some").err()).contains("expected start-first, all or none");
        assertThat(skep.run("rebalance", "wbe").err()).contains("Service wbe does not exist");
        assertThat(skep.run("rebalance", "theirs").err())
                .contains("Cannot rebalance service theirs because skep does not manage it");
        assertThat(skep.run("drain").exit()).isEqualTo(1);
    }

    private int changeCount() {
        return swarm().changes();
    }

    private String image() {
        return swarm().objects("services")
                .getFirst()
                .path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("Image")
                .asString("");
    }

    private String availability(String host) {
        String node = world.engine(host).member().nodeId();
        return swarm().objects("nodes").stream()
                .filter(object -> object.path("ID").asString("").equals(node))
                .map(object -> object.path("Spec").path("Availability").asString(""))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the number of running tasks on each host that has any. */
    private SortedMap<String, Long> tasksPerHost() {
        TreeMap<String, Long> counts = new TreeMap<>();
        for (String host : List.of("m", "delta", "echo", "foxtrot")) {
            String node = world.engine(host).member().nodeId();
            long count = swarm().objects("tasks").stream()
                    .filter(task -> task.path("NodeID").asString("").equals(node))
                    .filter(task ->
                            task.path("Status").path("State").asString("").equals("running"))
                    .count();
            if (count > 0) {
                counts.put(host, count);
            }
        }
        return counts;
    }

    /** Records every moment at which fewer tasks are running than the service has replicas. */
    private final class ReplicaMonitor implements Fate {

        @Override
        public void before(String target, String action) throws RemoteException {}

        @Override
        public void after(String target, String action) {
            if (monitoring
                    && tasksPerHost().values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum()
                            < 6) {
                replicaShortfalls.add(tasksPerHost() + " after " + action + " on " + target);
            }
        }
    }
}
