package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the impact section and the grouping of identical changes, on three managers and six workers. */
@Tag("long")
class PlanImpactTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            engine "all" { version = "27.5" }
            host "manager" {
              for_each = toset(["alpha", "bravo", "charlie"])
              driver "simulated" {}
              engine { profile = engine.all }
              swarm  { role = "manager" }
            }
            host "worker" {
              count = 6
              driver "simulated" {}
              engine { profile = engine.all }
              swarm  { role = "worker" }
            }
            swarm {
              upgrade {
                batch  = 2
                canary = ["worker-3"]
              }
            }
            service "web" {
              image    = "nginx:1.27"
              replicas = 2
            }
            service "db" {
              image       = "postgres:17"
              constraints = ["node.role==worker"]
              mount {
                source    = "data"
                target    = "/data"
                read_only = true
              }
            }
            service "admin" {
              image       = "admin:1"
              constraints = ["node.role==manager"]
            }
            """;

    @BeforeEach
    void create_the_swarm() throws IOException {
        writeTopology(TOPOLOGY);
        assertThat(succeed("apply", "-auto-approve")).doesNotContain("drained", "is deleted", "is lost");
    }

    @Test
    void the_only_node_is_listed_as_restarted_without_a_drain() throws IOException {
        succeed("destroy", "-auto-approve");
        String topology = """
                host "solo" {
                  driver "simulated" {}
                  engine { version = "27.5" }
                  swarm { role = "manager" }
                }
                network "local" { driver = "bridge" }
                """;
        writeTopology(topology);
        assertThat(succeed("apply", "-auto-approve")).doesNotContain(ClusterWarnings.BRIDGE_NETWORK_RESTART.label());
        writeTopology(topology.replace("27.5", "28.5"));

        String plan = succeed("plan", "-out=saved");
        ExpectedWarnings.assertRaised(ClusterWarnings.BRIDGE_NETWORK_RESTART, plan);
        assertThat(plan)
                .contains("cannot be managed while its one manager is down")
                .doesNotContain("only manager", "may fail");
        assertThat(succeed("show", "saved"))
                .contains("Engines restarted without a drain: host.solo")
                .doesNotContain("Nodes drained", "drained first");
        assertThat(succeed("apply", "saved")).contains("solo is the only node, so it is not drained");

        writeTopology(topology.replace("role =", "availability = \"drain\"\n role ="));
        assertThat(succeed("plan")).contains("solo (stays drained)", "Engines restarted without a drain");
    }

    @Test
    void an_upgrade_lists_the_drains_in_the_order_of_the_apply() throws IOException {
        assertThat(plan(TOPOLOGY.replace("27.5", "28.5"), "-out=next.plan")).contains("""
                Nodes drained, in this order:
                  1. worker-3 (engine restart)
                  2-3. worker-0, worker-1, worker-2, worker-4 (engine restart; 2 at a time)
                  4. worker-5 (engine restart)
                  5-7. bravo, charlie, alpha (engine restart; 1 at a time)
                While only 2 of 3 managers are up, no other may fail.
                May be down: web (briefly, if it has to move to another node)
                WILL BE DOWN: admin, db (briefly, until started on another node)
                Data that may be left behind on a node:
                  db: data (a new task may start without it)
                Plan: 0 to add, 9 to change, 0 to destroy.
                """);

        JsonNode impact = JsonMapper.shared()
                .readTree(succeed("show", "-json", "next.plan"))
                .path("impact");
        assertThat(impact.at("/quorum/lowest").toString()).isEqualTo("{\"managers\":3,\"reachable\":2,\"margin\":0}");
        assertThat(succeed("plan", "-json")).contains("\"impact\":" + impact);
        assertThat(succeed("apply", "-parallelism=1", "next.plan"))
                .containsSubsequence(impact.path("drains").findValuesAsString("address").stream()
                        .map(node -> "Drain " + Address.parse(node).label() + " before")
                        .toList());
    }

    @Test
    void identical_changes_are_shown_once_unless_full_is_given() throws IOException {
        String upgrade = TOPOLOGY.replace("27.5", "28.5").replace("batch  = 2", "batch  = 1");

        assertThat(plan(upgrade))
                .contains("""
                          # 9 engines will be updated in place: engine.manager["alpha", "bravo",
                          #   "charlie"], engine.worker[0..5]
                              ~ version = "27.5" -> "28.5"
                        """)
                .doesNotContain("nodes will be updated")
                .contains("1-6. worker-3, worker-0, worker-1, worker-2, worker-4, worker-5"
                        + " (engine restart; 1 at a time)\n  7-9. bravo");
        assertThat(plan(upgrade, "-full"))
                .contains(
                        "# engine.worker[5] will be updated in place",
                        "8. charlie (engine restart)",
                        "# node.worker[5] will be updated in place",
                        "because its engine changes version",
                        "on bravo (first at this step)")
                .doesNotContain("9 engines");
    }

    @Test
    void a_change_that_differs_stays_out_of_the_group() throws IOException {
        String labels = "{\n role = \"worker\"\n labels = { rack = count.index == 2 ? \"b\" : \"a\" }\n}";

        assertThat(plan(TOPOLOGY.replace("{ role = \"worker\" }", labels)))
                .contains(": node.worker[0..1, 3..5]\n", "# node.worker[2] will be updated in place");
    }

    @Test
    void a_long_run_of_drains_is_abbreviated() throws IOException {
        String larger = TOPOLOGY.replace("count = 6", "count = 9").replace("batch  = 2", "batch  = 1");
        writeTopology(larger);
        succeed("apply", "-auto-approve");

        assertThat(plan(larger.replace("27.5", "28.5")))
                .contains("worker-5, 2 more, worker-8 (engine restart; 9 nodes, 1 at a time)\n  10-12. bravo");
    }

    @Test
    void a_stopped_manager_lowers_the_margin() throws IOException {
        succeed("stop", "charlie", "-auto-approve");

        assertThat(plan(TOPOLOGY.replace("count = 6", "count = 5")))
                .contains("While only 2 of 3 managers are up, no other may fail");
        assertThat(plan(TOPOLOGY.replace("27.5", "28.5")))
                .as("the plan starts the manager before it takes another out of service")
                .contains("While only 2 of 3 managers are up, no other may fail");
    }

    @Test
    void a_manager_with_a_stopped_engine_lowers_the_margin() throws IOException {
        world.stopEngine("charlie");

        assertThat(plan(TOPOLOGY.replace("count = 6", "count = 5")))
                .contains("While only 2 of 3 managers are up, no other may fail");
    }

    @Test
    void a_missing_plan_file_is_reported_as_missing() {
        assertThat(skep.run("show", "-html", "typo.plan").err()).contains("typo.plan: the file does not exist");
    }

    @Test
    void removing_a_worker_loses_its_disks_and_local_volumes() throws IOException {
        assertThat(plan(TOPOLOGY.replace("count = 6", "count = 5"))).contains("worker-5 (removal)", """
                This deletes data, which cannot be undone:
                  db: data (any data in these local volumes on the deleted machines)
                  worker-5 (the machine and its disks)
                """);
    }

    @Test
    void only_changes_to_tasks_restart_a_service() throws IOException {
        assertThat(plan(TOPOLOGY.replace("replicas = 2", "replicas = 3")))
                .contains("No node is drained, no service restarts, and no data is lost.");
        assertThat(plan(TOPOLOGY.replace("nginx:1.27", "nginx:1.28")
                        .replace("node.role==worker", "node.role!=manager")
                        .replace("\"admin:1\"", "\"admin:1\"\nmode = \"global\"")))
                .contains("""
                        Will keep serving, unless it needs what is down:
                          web (rolling update; with fewer tasks meanwhile)
                        May be down: db (briefly, if it has to move to another node)
                        WILL BE DOWN: admin (until created again)
                        """);
    }

    @Test
    void a_replaced_manager_lowers_the_margin_and_a_partial_plan_states_none() throws IOException {
        assertThat(plan(TOPOLOGY, "-replace=host.manager[\"bravo\"]"))
                .contains("bravo (replacement)", "At its smallest, the swarm has 2 managers, of which none may fail");
        assertThat(plan(TOPOLOGY.replace("27.5", "28.5"), "-full", "-target=engine.worker[0]"))
                .contains("restarted without a drain", "worker")
                .doesNotContain("may fail");
    }

    @Test
    void a_manager_that_is_down_does_not_count_toward_the_margin() throws IOException {
        world.vanish("charlie");

        assertThat(plan(TOPOLOGY.replace("nginx:1.27", "nginx:1.28"))).contains("While only 2 of 3 managers are up");
    }

    @Test
    void a_margin_that_stays_is_shown_only_in_the_full_view() throws IOException {
        String release = TOPOLOGY.replace("nginx:1.27", "nginx:1.28");

        assertThat(plan(release)).doesNotContain("may fail", "symbols");
        assertThat(plan(release, "-full")).contains("The swarm has 3 managers, of which 1 may fail.");
    }

    @Test
    void a_counted_host_is_drained_under_its_own_name() throws IOException {
        succeed("destroy", "-auto-approve");
        String named = TOPOLOGY.replace("count = 6", "count = 6\n name = \"worker-${count.index + 1}\"");
        writeTopology(named);
        succeed("apply", "-auto-approve");

        assertThat(plan(named, "-replace=host.worker[0]"))
                .contains("worker-1 (host.worker[0]) (replacement)")
                .doesNotContain("node.worker[0]");
        assertThat(plan(named, "-replace=host.worker[0]", "-full"))
                .contains("# node.worker[0] must be replaced\n  # (because its host is replaced)\n\n");
    }

    @Test
    void a_teardown_groups_the_managers_and_repeats_no_reason() throws IOException {
        assertThat(plan(TOPOLOGY, "-destroy"))
                .contains("  - host.manager[\"alpha\", \"bravo\", \"charlie\"], host.worker[0..5]\n")
                .doesNotContain("(because");
    }

    @Test
    void a_teardown_loses_the_swarm() throws IOException {
        assertThat(plan(TOPOLOGY, "-destroy"))
                .contains(
                        "host.manager[\"alpha\", \"bravo\", \"charlie\"], host.worker[0..5] (9 machines and their disks)")
                .contains("the swarm (its Raft data", "Will be stopped and removed: admin, db, web")
                .doesNotContain("may fail");
    }

    private String plan(String topology, String... flags) throws IOException {
        writeTopology(topology);
        return succeed(Stream.concat(Stream.of("plan"), Stream.of(flags)).toArray(String[]::new));
    }
}
