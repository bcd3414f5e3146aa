package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Compares what plans say about tasks and their data with what the simulated swarm then does. A read-only mount ties no task. */
@Tag("long")
class TaskImpactTest extends FleetFixture {
    private static final String TOPOLOGY = """
            variable "on" { default = "w0" }
            variable "disk_on" { default = "w0" }
            variable "tag" { default = "1" }
            variable "availability" { default = "active" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              for_each = toset(["w0", "w1"])
              driver "simulated" {}
              engine { labels = each.key == var.disk_on ? { disk = "ssd" } : {} }
              swarm {
                role         = "worker"
                labels       = each.key == var.on ? { db = "yes" } : {}
                availability = each.key == "w0" ? var.availability : "active"
              }
            }
            network "back" { driver = "overlay" }
            service "db" {
              image    = "db:${var.tag}"
              networks = [network.back]
              mount { source = "data"  target = "/data"  read_only = true }
              %s
            }
            """;
    private static final String BY_LABEL = "constraints = [\"node.labels.db==yes\"]";
    private static final String ON_WORKERS = "constraints = [\"node.role==worker\"]";
    private static final String HOST_PORT = "port { target = 80  published = 80  mode = \"host\" }";

    @BeforeEach
    void setVariables() {
        skep = skep.with(Map.of("SKEP_VAR_volume", "canary-volume", "SKEP_VAR_where", "node.labels.db==yes"));
    }

    @ParameterizedTest
    @CsvSource({
        "node.labels.db==yes, on=w1, 1",
        "engine.labels.disk==ssd, disk_on=w1, 1",
        "node.labels.db==yes, on=w1, global",
    })
    void a_label_that_moves_takes_the_service_from_its_data(String constraint, String variable, String size)
            throws IOException {
        deploy("constraints = [\"" + constraint + "\"]\n" + (size.equals("global") ? "mode = \"global\"" : ""));

        JsonNode impact = impact("-var", variable);

        assertThat(impact.at("/services/0/effect").asString()).isEqualTo("relocate");
        assertThat(impact.path("left_behind").toString())
                .isEqualTo("[{\"address\":\"service.db\",\"volumes\":[\"data\"]}]");
        String applied = output(0, "apply", "-auto-approve", "-var", variable);
        ExpectedWarnings.assertRaised(VolumeWarnings.DATA_LEFT_BEHIND, applied);
        assertThat(applied).contains("\n  db: data (").doesNotContain("No data is deleted");
        assertThat(hostsOf("db")).containsExactly("w1");
    }

    @Test
    void a_label_that_no_constraint_reads_has_no_impact() throws IOException {
        deploy(BY_LABEL);

        assertThat(output(0, "plan", "-var", "disk_on=w1"))
                .contains("no service restarts")
                .doesNotContain("Warning");
    }

    @Test
    void a_service_that_loses_its_last_node_is_named_and_so_is_its_return_elsewhere() throws IOException {
        deploy(BY_LABEL);

        assertThat(impact("-var", "on=none").path("unplaceable").toString()).isEqualTo("[\"service.db\"]");
        assertThat(output(0, "rehearse", "-var", "on=none")).containsPattern("db +1 +0 +0");
        ExpectedWarnings.assertRaised(
                ServiceWarnings.NO_SUITABLE_NODE, output(0, "apply", "-auto-approve", "-var", "on=none"));
        assertThat(hostsOf("db")).isEmpty();
        assertThat(impact("-var", "on=w1").at("/left_behind/0/address").asString())
                .isEqualTo("service.db");
    }

    @Test
    void a_paused_node_keeps_a_task_against_its_constraints_until_it_is_activated() throws IOException {
        deploy(BY_LABEL);
        succeed("apply", "-auto-approve", "-var", "on=w1", "-var", "availability=pause");
        assertThat(hostsOf("db")).containsExactly("w0");

        assertThat(output(0, "apply", "-auto-approve", "-var", "on=w1")).contains("\n  db: data (");
        assertThat(hostsOf("db")).containsExactly("w1");
    }

    @Test
    void an_ordinary_update_may_move_a_task_unless_it_has_one_node() throws IOException {
        deploy(ON_WORKERS + "\n" + HOST_PORT);
        List<String> first = hostsOf("db");

        assertThat(output(0, "apply", "-auto-approve", "-var", "tag=2"))
                .contains("Local volume data may be left behind");
        assertThat(hostsOf("db")).hasSize(1).isNotEqualTo(first);

        String holder = hostsOf("db").getFirst();
        writeSettings("constraints = [\"node.hostname==" + first.getFirst() + "\"]\n" + HOST_PORT);
        assertThat(output(0, "plan", "-var", "tag=2")).contains("\n  db: data (");
        writeSettings("constraints = [\"node.hostname==" + holder + "\"]\n" + HOST_PORT);
        assertThat(output(0, "apply", "-auto-approve", "-var", "tag=3")).doesNotContain("left behind");
        assertThat(hostsOf("db")).containsExactly(holder);
    }

    @Test
    void scaling_down_unmounting_and_removing_name_the_data() throws IOException {
        deploy(ON_WORKERS + "\nreplicas = 2");

        writeSettings(ON_WORKERS);
        assertThat(output(0, "plan")).contains("db (with fewer replicas)", "\n  db: data (");
        assertThat(output(0, "plan", "-destroy", "-target=service.db"))
                .contains("db: data (stays on its node, unused)");
        writeTopology(TOPOLOGY.formatted("mode = \"global\"").replace("\"data\"", "\"other\""));
        assertThat(impact().at("/left_behind/0/volumes").toString()).isEqualTo("[\"data\"]");
    }

    @Test
    void a_targeted_plan_names_the_services_that_it_leaves_out() throws IOException {
        deploy(ON_WORKERS);

        JsonNode impact = impact("-destroy", "-target=host.w[\"w0\"]");
        assertThat(impact.at("/services/0/address").asString()).isEqualTo("service.db");
        assertThat(impact.path("losses").findValuesAsString("address")).contains("service.db");

        writeTopology(TOPOLOGY.formatted(ON_WORKERS).replace("\"overlay\"", "\"overlay\"  mtu = 1400"));
        assertThat(impact("-target=network.back").at("/services/0/effect").asString())
                .isEqualTo("restart");
    }

    @Test
    void a_service_that_skep_does_not_manage_is_named_unless_the_refresh_is_skipped() throws IOException {
        deploy(ON_WORKERS);
        swarm().makeByHand("services", (ObjectNode) JsonMapper.shared().readTree("""
                {"Name": "ledger", "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": {
                  "Placement": {"Constraints": ["node.labels.db==yes"]},
                  "ContainerSpec": {"Image": "ledger:1", "Mounts": [
                    {"Type": "bind", "Source": "/srv/books", "Target": "/books"},
                    {"Type": "bind", "Source": "/var/run/docker.sock", "Target": "/docker.sock"}]}}}"""));

        assertThat(output(8, "plan", "-var", "on=w1"))
                .contains("not managed by skep", "ledger: /srv/books (")
                .doesNotContain("service.db");
        assertThat(impact("-var", "on=w1", "-accept=local-data-left-behind")
                        .path("services_complete")
                        .asBoolean())
                .isTrue();
        assertThat(output(0, "plan", "-refresh=false", "-var", "on=w1")).contains("others may be affected");
    }

    @Test
    void the_impact_hides_a_sensitive_mount_and_evaluates_a_sensitive_constraint() throws IOException {
        writeTopology(TOPOLOGY.formatted("constraints = [var.where]").replace("\"data\"", "var.volume") + """
                variable "volume" { sensitive = true }
                variable "where" { sensitive = true }
                """);
        succeed("apply", "-auto-approve");

        assertThat(impact("-var", "on=w1").at("/left_behind/0/volumes/0").asString())
                .isEqualTo("(sensitive value)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas = 4  port { target = 80  published = 80  mode = "host" } | host-mode port already in use on 3 nodes
            replicas = 4  max_per_node = 1                                     | max replicas per node limit exceed
            replicas = 4  resources { reservations { memory = "5g" } }         | insufficient resources on 3 nodes
            platforms = ["linux/arm64"]                                        | unsupported platform on 3 nodes
            """)
    void the_plan_and_the_simulated_swarm_agree_on_what_cannot_be_placed(String settings, String error)
            throws IOException {
        deploy("");
        writeSettings(settings.replace("  ", "\n") + "\nenv = { A = \"b\" }");

        RunResult apply = skep.run("apply", "-auto-approve", "-accept=no-suitable-node");

        assertThat((apply.out() + apply.err()).replaceAll("\\s+", " ")).contains("Tasks will have no node", error);
        assertThat(apply.exit()).isNotZero();
    }

    @Test
    void a_rehearsal_finds_a_node_by_its_id() throws IOException {
        deploy("");
        deploy("constraints = [\"node.id==" + world.engine("w1").member().nodeId() + "\"]");

        assertThat(output(0, "rehearse", "-var", "tag=2")).contains("The rehearsal passed.");
    }

    private void writeSettings(String settings) throws IOException {
        writeTopology(TOPOLOGY.formatted(settings));
    }

    private void deploy(String settings) throws IOException {
        writeSettings(settings);
        succeed("apply", "-auto-approve");
    }

    /** Returns the impact of a plan that was saved and read again. */
    private JsonNode impact(String... flags) {
        succeed(Stream.concat(Stream.of("plan", "-out=next.plan"), Stream.of(flags))
                .toArray(String[]::new));
        return JsonMapper.shared()
                .readTree(output(0, "show", "-json", "next.plan"))
                .path("impact");
    }

    private List<String> hostsOf(String service) {
        return JsonMapper.shared()
                .readTree(
                        skep.run("ps", "-json", service).out().lines().toList().getLast())
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asString().equals("running"))
                .map(task -> task.path("node").asString())
                .toList();
    }
}
