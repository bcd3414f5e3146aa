package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** {@code status} and {@code ps} say why a task has ended, and {@code stats} how near it is to its limits. */
class SickServiceTest extends FleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            service "web" {
              image       = "web:1"
              constraints = ["node.role==worker"]
              resources {
                limits { memory = "64m" }
              }
            }
            service "every" {
              image = "every:1"
              mode  = "global"
            }
            """;

    @BeforeEach
    void createSwarm() throws IOException {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failed   | {"OOMKilled":true,"ExitCode":137} | killed for lack of memory, with a memory limit of 64 MiB
            failed   | {"OOMKilled":true,"ExitCode":1}   | exited with status 1 after a process was killed for lack of memory
            complete | {"Health":{"FailingStreak":3,"Log":[{"ExitCode":0},{"ExitCode":7,"Output":"x\\nno database\\n"}]}} | stopped as unhealthy: its health check exited with status 7: no database
            failed   | {"Health":{"FailingStreak":3,"Log":[{"ExitCode":-1,"Output":"timeout"}]}} | its health check did not finish: timeout
            failed   | {"Health":{"Status":"unhealthy","FailingStreak":2}} | task: non-zero exit (137)
            """)
    void the_cause_is_named_and_no_job_is_advised(String state, String container, String cause) {
        endTask(state, container);
        endTask(state, container);

        assertThat(succeed("status").replaceAll("\\s+", " ")).contains(cause).doesNotContain("replicated-job");
        assertThat(succeed("ps", "web", "-all")).contains(cause);
    }

    @Test
    void a_job_is_advised_only_for_tasks_that_have_all_finished_by_themselves() {
        endTask("complete", "{}");
        endTask("complete", "{}");
        assertThat(succeed("status")).contains("replicated-job");

        endTask("failed", "{\"OOMKilled\":true}");
        endTask("complete", "{}");
        assertThat(succeed("status")).doesNotContain("replicated-job");
    }

    @Test
    void a_host_that_does_not_answer_leaves_the_cause_open() {
        endTask("complete", "{}");
        world.cut("w", Duration.ofHours(1));

        assertThat(succeed("ps", "web", "-all")).contains("by itself or because it failed its health check");
    }

    @Test
    void stats_compares_each_service_with_its_limits() {
        assertThat(succeed("stats"))
                .containsPattern("every +2 +0.02 +64 MiB\n")
                .containsPattern("web +1 +0.01 +32 MiB / 64 MiB \\(50%\\)");
        assertThat(succeed("stats", "every", "w", "-tasks"))
                .containsPattern("every.w +w +0.01 +32 MiB")
                .doesNotContain("web", "every.m");
        assertThat(succeed("stats", "web", "-json"))
                .contains("\"cpus\":0.01,\"cpu_limit\":null,\"memory_bytes\":33554432,\"memory_limit_bytes\":67108864");
    }

    @Test
    void stats_does_not_pass_off_a_part_as_the_whole() {
        world.cut("w", Duration.ofHours(1));

        assertThat(succeed("stats")).contains("w was not measured").doesNotContainPattern("every +2 ");
    }

    private void endTask(String state, String container) {
        SwarmTask task = swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(each -> each.runsAsDesired() && each.template().image().startsWith("web"))
                .findFirst()
                .orElseThrow();
        world.engine("w").tasks().setState(task.id(), (ObjectNode) EngineJson.parse(container));
        swarm().byHand(
                        "tasks",
                        task.id(),
                        json -> json.withObject("/Status")
                                .put("State", state)
                                .put("Timestamp", clock.now().toString())
                                .put("Err", state.equals("failed") ? "task: non-zero exit (137)" : ""));
        succeed("ps");
    }
}
