package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Guarantee 15: {@code status} and {@code doctor} report what is broken. */
@Tag("long")
class BrokenClusterTest {
    @TempDir
    private Path directory;

    @Test
    void a_dead_engine_is_an_error_until_apply_starts_it() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.world.stopEngine("w-1");
        assertThat(fleet.runExpecting(1, "doctor")).contains("Error: w-1: its engine is not running");
        assertThat(fleet.runSuccessfully("status")).contains("Error: w-1: its engine is not running");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.runSuccessfully("doctor");
    }

    @Test
    void a_host_that_no_longer_exists_is_an_error() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.world.vanish("w-0");
        assertThat(fleet.runExpecting(1, "doctor")).contains("w-0: the host is in the state, but no longer exists");
    }

    @Test
    void flushed_firewall_rules_are_reported_until_the_engine_restarts() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.world.flushFirewall("w-0");
        assertThat(fleet.runExpecting(1, "doctor"))
                .contains("w-0: container networking is broken", "On w-0, run: sudo systemctl restart docker");
        assertThat(fleet.runSuccessfully("status", "-json")).contains("w-0: container networking is broken");
        fleet.world.reboot("w-0", Duration.ZERO);
        fleet.runSuccessfully("doctor");
    }

    @Test
    void a_crash_loop_is_reported_while_all_tasks_run() throws IOException {
        Fleet fleet = new Fleet(directory, "service \"till\" { image = \"till:1\" }");
        for (int crash = 0; crash < 2; crash++) {
            fleet.swarm()
                    .byHand(
                            "tasks",
                            fleet.swarm().objects("tasks").getLast().path("ID").asString(),
                            task -> {
                                task.put("DesiredState", "shutdown").put("CreatedAt", Instant.EPOCH.toString());
                                task.putObject("Status")
                                        .put("State", "failed")
                                        .put("Err", "exit 3")
                                        .put("Timestamp", fleet.clock.now().toString());
                            });
            fleet.runSuccessfully("ps");
        }
        assertThat(fleet.runSuccessfully("status"))
                .contains("1/1", "Service till keeps failing: 1/1 tasks, 2 failed (exit 3)");
        assertThat(fleet.runSuccessfully("doctor")).contains("Warning: Service till keeps failing");
    }

    /** A real engine leaves a task in these states for good if its disk was full when it got the task. */
    @ParameterizedTest
    @ValueSource(strings = {"assigned", "accepted"})
    void a_task_that_its_node_never_began_is_named_with_the_restart_that_replaces_it(String state) throws IOException {
        Fleet fleet = new Fleet(directory, """
                service "till" {
                  image       = "till:1"
                  replicas    = 2
                  constraints = ["node.hostname==w-1"]
                }""");
        String task = fleet.swarm().objects("tasks").getLast().path("ID").asString();
        fleet.swarm()
                .byHand(
                        "tasks",
                        task,
                        entry -> entry.putObject("Status")
                                .put("State", state)
                                .put(
                                        "Timestamp",
                                        fleet.clock.now().minusSeconds(90).toString()));

        assertThat(fleet.runSuccessfully("status"))
                .contains(
                        "Service till has a task that cannot start: 1/2 tasks, and a task was never begun on w-1",
                        "as on a full disk",
                        "restart -service=till");

        fleet.runSuccessfully("restart", "-service=till", "-auto-approve");
        assertThat(fleet.runSuccessfully("status")).contains("2/2").doesNotContain("never begun");
    }

    @Test
    void nodes_that_share_a_hostname_are_shown_by_their_topology_names() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.swarm()
                .objects("nodes")
                .forEach(node -> fleet.swarm()
                        .byHand(
                                "nodes",
                                node.path("ID").asString(),
                                entry -> entry.withObject("Description").put("Hostname", "debian")));
        assertThat(fleet.runSuccessfully("status", "-full"))
                .contains("m (debian) leader", "w-0 (debian) worker", "w-1 (debian) worker");
        assertThat(fleet.runSuccessfully("doctor")).contains("share the hostname debian");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor", "ps", "audit", "orphans"})
    void json_output_is_events_followed_by_one_document(String command) throws IOException {
        Fleet fleet = new Fleet(directory, "");
        List<JsonNode> lines =
                fleet.run(command, "-json").out().lines().map(EngineJson::parse).toList();
        assertThat(lines.getLast().has("format_version"))
                .as(lines.getLast().toString())
                .isTrue();
        assertThat(lines.subList(0, lines.size() - 1))
                .isNotEmpty()
                .allMatch(line -> line.has("type") && !line.has("format_version"));
    }
}
