package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.warning.EngineWarnings;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests rolling changes of engine versions and settings on a simulated swarm of three managers and four workers. The
 * service has one task per node. With fewer tasks, the join order would decide which nodes have none.
 */
@Tag("long")
class UpgradesTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            engine "all" { version = "27.5" }
            host "manager" {
              for_each = toset(["alpha", "bravo", "charlie"])
              name     = each.key
              driver "simulated" {}
              engine { profile = engine.all }
              swarm  { role = "manager" }
            }
            host "worker" {
              for_each = toset(["delta", "echo", "foxtrot", "golf"])
              name     = each.key
              driver "simulated" {}
              engine { profile = engine.all }
              swarm  { role = "worker" }
            }
            swarm {
              upgrade {
                batch   = 2
                canary  = ["foxtrot"]
                observe = "30s"
              }
            }
            service "web" {
              image    = "nginx:1.27"
              replicas = 7
              update { order = "start-first" }
            }
            """;

    private final List<String> restartedHosts = new ArrayList<>();
    private final List<String> operations = new ArrayList<>();
    private final List<String> replicaShortfalls = new ArrayList<>();
    private final TreeSet<String> brokenHosts = new TreeSet<>();
    private boolean watching;

    @Override
    public Fate fate() {
        return new RestartRecordingFate();
    }

    @BeforeEach
    void create_a_swarm_with_older_engines() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
        watching = true;
        restartedHosts.clear();
    }

    @Test
    void upgrades_the_canary_then_the_workers_and_the_leader_last() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.5"));

        RunResult plan = skep.run("plan", "-full");
        RunResult upgraded = skep.run("apply", "-auto-approve", "-parallelism=1");

        assertThat(plan.out())
                .contains("node.worker[\"foxtrot\"] will be updated in place\n  # (because its engine "
                        + "changes version; the node goes out of service and is checked afterward)");
        assertThat(upgraded.err()).isEmpty();
        assertThat(upgraded.out())
                .contains("Drain foxtrot before its engine restarts", "Check foxtrot after its engine restart");
        assertThat(restartedHosts).containsExactly("foxtrot", "delta", "echo", "golf", "bravo", "charlie", "alpha");
        assertThat(replicaShortfalls).isEmpty();
        assertThat(availabilities()).containsOnly("active");
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void downloads_everywhere_first_and_starts_a_container_right_after_each_restart() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.5"));

        assertThat(skep.run("apply", "-auto-approve", "-parallelism=1").err()).isEmpty();

        assertThat(operations)
                .filteredOn(operation -> operation.contains("--download-only"))
                .hasSize(7)
                .allMatch(operation -> operation.startsWith("idle "));
        assertThat(operations.stream()
                        .gather(Gatherers.windowSliding(2))
                        .filter(pair -> pair.getFirst().contains("systemctl restart docker"))
                        .map(List::getLast))
                .hasSize(7)
                .allMatch(operation -> operation.contains("skep-container-check"));
    }

    @Test
    void rolls_out_settings_that_restart_engines_in_the_same_order() throws IOException {
        writeTopology(TOPOLOGY.replace(
                "{ version = \"27.5\" }", "{\n  version  = \"27.5\"\n  log_opts = { max-size = \"5m\" }\n}"));

        RunResult plan = skep.run("plan", "-full");
        RunResult changed = skep.run("apply", "-auto-approve", "-parallelism=1");

        assertThat(plan.out())
                .contains(
                        "node.worker[\"foxtrot\"] will be updated in place\n  # (because its engine restarts; the node goes out of service and is checked afterward)");
        assertThat(changed.err()).isEmpty();
        assertThat(restartedHosts).containsExactly("foxtrot", "delta", "echo", "golf", "bravo", "charlie", "alpha");
        assertThat(replicaShortfalls).isEmpty();
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void updates_swarm_settings_only_after_every_node_is_back() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.5").replace("swarm {\n", "swarm {\n  task_history_limit = 7\n"));

        RunResult upgraded = skep.run("apply", "-auto-approve", "-parallelism=1");

        assertThat(upgraded.err()).isEmpty();
        assertThat(upgraded.out())
                .containsSubsequence(
                        "Check bravo after its engine restart: done",
                        "Drain charlie before its engine restarts: done",
                        "Update the swarm's settings: done");
        assertThat(replicaShortfalls).isEmpty();
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void a_failed_canary_stops_the_upgrade_and_the_next_apply_resumes_it() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.5"));
        brokenHosts.add("foxtrot");

        RunResult stopped = skep.run("apply", "-auto-approve");

        assertThat(stopped.exit()).isNotZero();
        assertThat(stopped.err() + stopped.out()).contains("foxtrot");
        assertThat(restartedHosts).isEmpty();
        assertThat(availabilities().stream().filter("drain"::equals)).hasSize(1);
        assertThat(replicaShortfalls).isEmpty();

        brokenHosts.clear();
        RunResult resumed = skep.run("apply", "-auto-approve");
        assertThat(resumed.err()).as(resumed.out()).isEmpty();
        assertThat(restartedHosts).hasSize(7).startsWith("foxtrot");
        assertThat(availabilities()).containsOnly("active");
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void a_service_that_no_other_node_can_run_stops_every_upgrade_attempt() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.5").replace("observe = ", "surge = \"none\"\n    observe = "));
        world.swarms().forEach(swarm -> swarm.lacks(image(swarm)));

        RunResult stopped = skep.run("apply", "-auto-approve");
        RunResult retry = skep.run("apply", "-auto-approve");

        assertThat(stopped.exit()).isNotZero();
        assertThat(stopped.out() + stopped.err()).contains("service web runs 6 of 7 tasks", "The upgrade has stopped");
        assertThat(retry.exit()).isNotZero();
        assertThat(restartedHosts).isEmpty();
        assertThat(availabilities().stream().filter("drain"::equals)).hasSize(1);

        world.swarms().forEach(swarm -> swarm.has(image(swarm)));
        RunResult resumed = skep.run("apply", "-auto-approve");
        assertThat(resumed.err()).as(resumed.out()).isEmpty();
        assertThat(restartedHosts).hasSize(7);
        assertThat(availabilities()).containsOnly("active");
    }

    @Test
    void refuses_an_unknown_canary_with_its_location() throws IOException {
        writeTopology(TOPOLOGY.replace("[\"foxtrot\"]", "[\"zulu\"]"));

        RunResult plan = expect(8, "plan");
        assertThat(plan.err()).contains("Unknown canary host", "\"zulu\"", "main.hcl:");
    }

    @Test
    void rejects_a_batch_size_of_zero_with_its_location() throws IOException {
        writeTopology(TOPOLOGY.replace("batch   = 2", "batch   = 0"));

        RunResult validated = expect(1, "validate");
        assertThat(validated.err() + validated.out())
                .contains("upgrade.batch must be between 1 and 10000, but it is 0", "main.hcl line 19");
    }

    @Test
    void warns_about_a_version_with_a_known_issue() throws IOException {
        writeTopology(TOPOLOGY.replace("27.5", "28.2"));

        RunResult validated = expect(0, "validate");
        String brokenOutput = validated.out() + validated.err();
        ExpectedWarnings.assertRaised(EngineWarnings.ENGINE_VERSION_BROKEN, brokenOutput);
        assertThat(brokenOutput)
                .contains("Engine version has a known issue", "main.hcl line 2", "28.3.0", "github.com/moby/moby");
    }

    @Test
    void changing_the_upgrade_policy_plans_no_changes() throws IOException {
        writeTopology(TOPOLOGY.replace("batch   = 2", "batch   = 3"));

        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    private static String image(FakeSwarm swarm) {
        return swarm.objects("services")
                .getFirst()
                .path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("Image")
                .asString("");
    }

    private List<String> availabilities() {
        return world.swarms().stream()
                .flatMap(swarm -> swarm.objects("nodes").stream())
                .map(node -> node.path("Spec").path("Availability").asString(""))
                .toList();
    }

    /**
     * Records engine restarts and every moment when fewer tasks run than desired. Fails the engine restart on broken
     * hosts.
     */
    private final class RestartRecordingFate implements Fate {

        @Override
        public void before(String host, String operation) throws RemoteException {
            if (watching) {
                operations.add(availabilities().stream().allMatch("active"::equals) ? "idle " + operation : operation);
            }
            if (watching && operation.contains("systemctl restart docker")) {
                if (brokenHosts.contains(host)) {
                    throw new RemoteException(host + ": the engine does not start", false);
                }
                restartedHosts.add(host);
            }
        }

        @Override
        public void after(String host, String operation) {
            if (watching) {
                for (FakeSwarm swarm : world.swarms()) {
                    long running = swarm.objects("tasks").stream()
                            .filter(task -> task.path("Status")
                                    .path("State")
                                    .asString("")
                                    .equals("running"))
                            .count();
                    if (running < 7) {
                        replicaShortfalls.add(running + " after " + operation + " on " + host);
                    }
                }
            }
        }
    }
}
