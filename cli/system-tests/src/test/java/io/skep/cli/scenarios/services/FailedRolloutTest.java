package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how skep reports a failed service rollout, and how a plan warns of one that cannot proceed. */
@Tag("long")
class FailedRolloutTest {
    private static final String SERVICE_WITH_SECRET = """
        secret "password" { value = sensitive(file("password")) }
        service "till" {
          image = "till:1"
          secret { source = secret.password }
        }
        """;

    @TempDir
    private Path directory;

    @Test
    void the_output_of_the_failed_task_is_shown_without_secrets_and_is_not_stored() throws IOException {
        Files.writeString(directory.resolve("password"), "tiger-lily-9");
        Fleet fleet = new Fleet(directory, SERVICE_WITH_SECRET);
        fleet.swarm().crashes("till:2", "no table for tiger-lily-9");
        fleet.edit("till:1", "till:2");
        RunResult result = fleet.run("apply", "-auto-approve");
        assertThat(result.exit()).isNotZero();
        assertThat(result.out())
                .contains("| no table for (sensitive value)", "skep logs till")
                .doesNotContain("tiger");
        assertThat(result.err()).contains("Fix the cause").doesNotContain("tiger");
        try (Stream<Path> files = Files.walk(directory.resolve(".skep"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, java.nio.charset.StandardCharsets.ISO_8859_1))
                        .doesNotContain("no table");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replicas = 3  max_per_node = 1 | true
        replicas = 2  max_per_node = 1 | false
        replicas = 2  max_per_node = 1  constraints = ["node.role==worker"] | true
        mode = "global"  port { target = 80  published = 80  mode = "host" } | true
        mode = "global"  port { target = 80  published = 80 } | false
        """)
    void a_plan_warns_of_a_start_first_update_without_capacity(String settings, boolean warns) throws IOException {
        Fleet fleet = new Fleet(
                directory,
                "service \"web\" { image = \"web:1\"  update { order = \"start-first\" }  " + settings + " }");
        fleet.edit("web:1", "web:2");
        assertThat(fleet.runExpecting(warns ? 8 : 0, "plan").contains("has no capacity for a new task"))
                .isEqualTo(warns);
    }

    @Test
    void a_start_first_update_that_old_tasks_block_finishes_with_stop_first() throws IOException {
        Fleet fleet = new Fleet(
                directory,
                "service \"web\" { image = \"web:1\"  update { order = \"start-first\"  failure_action = \"pause\" }  replicas = 3  max_per_node = 1 }");
        fleet.edit("web:1", "web:2");
        RunResult blocked = fleet.run("apply", "-auto-approve", "-accept=start-first-blocked");
        assertThat(blocked.exit()).isEqualTo(11);
        assertThat(blocked.err()).contains("\"stop-first\"");
        ExpectedWarnings.assertRaised(ServiceWarnings.START_FIRST_BLOCKED, fleet.runSuccessfully("plan"));

        assertThat(fleet.run("apply", "-auto-approve").exit()).isEqualTo(11);
        assertThat(forcedUpdates(fleet)).isZero();

        fleet.edit("start-first", "stop-first");
        fleet.runSuccessfully("apply", "-auto-approve");
        // A real swarm would never schedule the task that was waiting.
        assertThat(forcedUpdates(fleet)).isOne();
        assertThat(fleet.runSuccessfully("plan").contains("No changes")).isTrue();
    }

    @Test
    void an_update_that_a_lost_task_blocks_names_the_restart_that_frees_its_port() throws IOException {
        Fleet fleet = fleetWithLostTask();

        fleet.edit("web:1", "web:2");
        assertThat(fleet.runExpecting(11, "apply", "-auto-approve").replaceAll("\\s+", " "))
                .containsOnlyOnce("has lost a task of web")
                .containsPattern("The engine on (\\S+) has lost a task .* restart \\1`");

        fleet.runSuccessfully("restart", "host.w[1]", "-auto-approve");
        fleet.runSuccessfully("apply", "-auto-approve");
    }

    @Test
    void the_advice_for_a_lost_task_names_no_command_if_skep_does_not_manage_the_node() throws IOException {
        Fleet fleet = fleetWithLostTask();
        fleet.edit("count = 2", "count = 1");
        fleet.edit("swarm {}", "swarm {}\nremoved {\n from = host.w[1]\n lifecycle { destroy = false }\n}");
        fleet.runSuccessfully("apply", "-auto-approve");

        fleet.edit("web:1", "web:2");
        assertThat(fleet.runExpecting(11, "apply", "-auto-approve"))
                .containsPattern("The engine on w-1 has lost a task .* restart that engine")
                .doesNotContain("skep restart");
    }

    /** A real engine leaves a task "accepted" for good if its disk was full, even after the swarm has given the task up. */
    private Fleet fleetWithLostTask() throws IOException {
        Fleet fleet = new Fleet(directory, """
                service "web" {
                  image    = "web:1"
                  replicas = 3
                  update { order = "start-first" }
                  port {
                    target    = 80
                    published = 80
                    mode      = "host"
                  }
                }""");
        String node = fleet.swarm().objects("nodes").stream()
                .filter(each -> each.at("/Description/Hostname").asString().equals("w-1"))
                .findFirst()
                .orElseThrow()
                .path("ID")
                .asString();
        fleet.edit("replicas = 3", "replicas = 2");
        String task = fleet.swarm().objects("tasks").stream()
                .filter(each -> each.path("NodeID").asString().equals(node))
                .findFirst()
                .orElseThrow()
                .path("ID")
                .asString();
        fleet.swarm()
                .byHand(
                        "tasks",
                        task,
                        entry -> entry.putObject("Status")
                                .put("State", "accepted")
                                .put("Timestamp", fleet.clock.now().toString()));
        fleet.runSuccessfully("apply", "-auto-approve");
        return fleet;
    }

    @Test
    void going_back_from_an_update_that_found_no_node_keeps_the_old_tasks() throws IOException {
        Fleet fleet = new Fleet(
                directory,
                "service \"web\" { image = \"web:1\"  update { order = \"start-first\"  failure_action = \"pause\" }  replicas = 3  max_per_node = 1 }");
        fleet.edit("web:1", "web:2");
        assertThat(fleet.runExpecting(11, "apply", "-auto-approve", "-accept=start-first-blocked"))
                .containsPattern("serves web:1\\S* with 3 of 3 tasks.* rollback web");

        fleet.edit("web:2", "web:1");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(forcedUpdates(fleet)).isZero();
    }

    @Test
    void a_service_that_never_started_has_no_release_to_go_back_to() throws IOException {
        Fleet fleet = new Fleet(directory, "# Empty");
        fleet.swarm().crashes("web:1", "no database");
        fleet.swarm().crashes("web:2", "no database");
        fleet.edit("# Empty", "service \"web\" { image = \"web:1\" }");
        assertThat(fleet.run("apply", "-auto-approve").err())
                .containsIgnoringWhitespaces("Service web is down", "no earlier release");

        fleet.edit("web:1", "web:2");

        assertThat(fleet.run("apply", "-auto-approve").err()).containsIgnoringWhitespaces("no earlier release");
    }

    @Test
    void a_release_that_fails_after_the_rollback_to_it_is_not_called_good() throws IOException {
        Fleet fleet = new Fleet(directory, "# Empty");
        fleet.swarm().crashes("web:1", "no database");
        fleet.swarm().crashes("web:2", "no database");
        fleet.edit("# Empty", "service \"web\" { image = \"web:1\"  update { failure_action = \"rollback\" } }");
        assertThat(fleet.run("apply", "-auto-approve").exit()).isNotZero();

        fleet.edit("web:1", "web:2");

        assertThat(fleet.run("apply", "-auto-approve").err().replaceAll("\\s+", " "))
                .contains("Service web is down", "no earlier release")
                .doesNotContain("rollback web");
    }

    @Test
    void the_advice_does_not_show_a_sensitive_image() throws IOException {
        Files.writeString(directory.resolve("image"), "tiger:1");
        Fleet fleet = new Fleet(
                directory,
                "service \"web\" { image = sensitive(file(\"image\"))  update { failure_action = \"rollback\" } }");
        fleet.swarm().crashes("tiger:2", "no database");
        Files.writeString(directory.resolve("image"), "tiger:2");

        assertThat(fleet.run("apply", "-auto-approve").err())
                .containsIgnoringWhitespaces("serves a sensitive image")
                .doesNotContain("tiger");
        assertThat(fleet.runSuccessfully("rollback", "web", "-auto-approve")).doesNotContain("tiger");
    }

    @Test
    void scaling_with_a_waiting_task_restarts_nothing_and_says_how_to_replace_it() throws IOException {
        Fleet fleet = new Fleet(directory, "service \"web\" { image = \"web:1\"  replicas = 3  max_per_node = 1 }");
        fleet.edit("replicas = 3", "replicas = 4");
        fleet.runExpecting(8, "apply", "-auto-approve");
        assertThat(fleet.run("apply", "-auto-approve", "-accept=no-suitable-node")
                        .exit())
                .isEqualTo(11);

        fleet.edit("replicas = 4", "replicas = 5");
        assertThat(fleet.run("apply", "-auto-approve", "-accept=no-suitable-node")
                        .err())
                .containsIgnoringWhitespaces("restart -service=web");
        assertThat(forcedUpdates(fleet)).isZero();
    }

    @Test
    void an_update_that_skep_forces_is_no_change_of_force_update() throws IOException {
        Fleet fleet = new Fleet(directory, """
                service "web" {
                  image = "web:1"
                  update { order = "start-first"  failure_action = "pause" }
                  replicas = 3
                  max_per_node = 1
                  force_update = 2
                }
                """);
        fleet.edit("web:1", "web:2");
        fleet.runExpecting(11, "apply", "-auto-approve", "-accept=start-first-blocked");
        fleet.edit("start-first", "stop-first");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(forcedUpdates(fleet)).isEqualTo(3);
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("replicas = 3", "replicas = 2");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(forcedUpdates(fleet)).isEqualTo(3);

        fleet.edit("force_update = 2", "force_update = 3");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(forcedUpdates(fleet)).isEqualTo(4);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    private static long forcedUpdates(Fleet fleet) {
        return fleet.swarm()
                .objects("services")
                .getFirst()
                .at("/Spec/TaskTemplate/ForceUpdate")
                .asLong(0);
    }

    @Test
    void a_plan_counts_the_task_that_a_failed_start_first_update_has_left() throws IOException {
        Fleet fleet = new Fleet(
                directory,
                "service \"web\" { image = \"web:1\"  update { order = \"start-first\"  failure_action = \"pause\" }  replicas = 2  max_per_node = 1 }");
        fleet.swarm().lacks("web:2");
        fleet.edit("web:1", "web:2");
        assertThat(fleet.runSuccessfully("plan")).doesNotContain("has no capacity");
        assertThat(fleet.run("apply", "-auto-approve").exit()).isEqualTo(9);

        assertThat(fleet.runSuccessfully("plan"))
                .containsIgnoringWhitespaces("has no capacity for a new task", "has left 1 more task");
    }
}
