package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.plans.schedule.JobLabels;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests how scheduled jobs and pruning are planned and reported. A simulated timer never elapses, so the tests start the runs. */
@Tag("long")
public class TimersTest {

    private static final String JOB = """
            service "report" {
              image     = "tool:1"
              mode      = "replicated-job"
              schedule  = "30 2 * * *"
              time_zone = "Europe/Berlin"
              constraints = ["node.role==manager"]
            }
            """;
    private static final String WORKER = "engine { version = \"27.5\" }\n  swarm { role = \"worker\" }";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"replicated-job", "global-job"})
    void apply_never_runs_a_job_and_its_failed_run_is_a_problem_but_no_drift(String mode) throws IOException {
        Fleet fleet = new Fleet(directory, JOB.replace("replicated-job", mode));
        assertThat(fleet.run("status").out())
                .containsPattern("report +30 2 \\* \\* \\* \\(Europe/Berlin\\) +none yet .* 02:30");
        assertThat(fleet.swarm().objects("tasks")).isEmpty();

        fleet.swarm().crashes("tool:1", "no database");
        start(fleet);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        fleet.edit("tool:1", "tool:2");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.swarm().objects("tasks").toString()).doesNotContain("tool:2");
        assertThat(fleet.run("status").out())
                .contains("Service report failed its last scheduled run", "2026-01-01 02:30");
        assertThat(fleet.run("status", "-json").out()).containsPattern("\"last_result\": ?\"failed\"");
        assertThat(fleet.runSuccessfully("status", "-prometheus"))
                .containsPattern("skep_job_last_run_success\\{\\S+} 0");

        start(fleet);
        assertThat(fleet.run("status").out()).contains("02:30  complete").doesNotContain("Service report");
    }

    @Test
    void an_update_waits_for_a_run_and_records_that_it_had_to_stop_it() throws IOException {
        Fleet fleet = new Fleet(directory, JOB);
        fleet.swarm().keepsRunning("tool:1");
        start(fleet);
        assertThat(fleet.run("status").out()).contains("running since 2026-01-01 02:30");
        fleet.edit("tool:1", "tool:2");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).contains("the update stops the run of report");
        assertThat(fleet.run("status").out()).contains("an update of the service stopped it");
    }

    @Test
    void an_update_keeps_the_schedule_and_the_replicas_that_it_ignores() throws IOException {
        Fleet fleet = new Fleet(
                directory, JOB.replace("}", "replicas = 0\nlifecycle { ignore_changes = [schedule, replicas] }\n}"));
        fleet.edit("tool:1", "tool:2");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.run("status").out()).containsPattern("30 2 .* suspended");
    }

    @Test
    void a_time_at_which_nothing_started_is_a_problem() throws IOException {
        Fleet fleet = new Fleet(directory, JOB);
        fleet.swarm().objects("services").getFirst().put("UpdatedAt", "2020-01-01T00:00:00Z");

        assertThat(fleet.run("status").out()).contains("missed a scheduled run", "2020-01-01T01:30:00Z");
    }

    @Test
    void timers_follow_the_managers_and_the_schedules() throws IOException {
        Fleet fleet = new Fleet(directory, JOB);
        fleet.edit("\"worker\"", "\"manager\"");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).contains("Install the job timers on w-1");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve", "-replace=host.m"))
                .contains("Install the job timers on m");

        fleet.edit("30 2", "45 2");
        fleet.runSuccessfully("rehearse");
        assertThat(fleet.runSuccessfully("plan", "-out=next.plan"))
                .contains("45 2")
                .doesNotContain("changed outside");
        fleet.runSuccessfully("apply", "next.plan");

        fleet.edit("\"manager\" }\n}\nswarm", "\"worker\" }\n}\nswarm");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("Remove the job timers from w-0")
                .doesNotContain("timers from m");
        fleet.edit("  schedule  = \"45 2 * * *\"\n  time_zone = \"Europe/Berlin\"\n", "");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("Remove the job timers from m", "report to converge: done");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_stack_schedules_a_job() throws IOException {
        String compose =
                "services: { report: { image: tool, deploy: { mode: replicated-job }, x-skep: { schedule: '@daily' } } }";
        Files.writeString(directory.resolve("compose.yaml"), compose);
        Fleet fleet = new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\" }");
        assertThat(fleet.run("status").out()).containsPattern("shop_report +@daily \\(UTC\\)");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        Files.writeString(directory.resolve("compose.yaml"), compose.replace("schedule", "shedule"));
        assertThat(fleet.runExpecting(1, "validate")).contains("services.report.x-skep.shedule");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2             | 30 25                                      | the hour "25"
            Berlin           | Bonn                                       | time_zone "Europe/Bonn"
            replicated-job   | replicated                                 | schedule is valid only with
            "30 2 * * *"     | null                                       | time_zone requires a schedule
            version = "27.5" | prune { schedule = "daily" }               | prune.schedule "daily"
            version = "27.5" | prune { unused_for = "0s" }                | at least "1s"
            version = "27.5" | prune { keep = ["a;b"] }                   | an image name
            """)
    void validate_refuses_a_mistake(String from, String to, String error) throws IOException {
        Fleet fleet = new Fleet(directory, JOB);
        fleet.edit(from, to);

        assertThat(fleet.runExpecting(1, "validate")).contains(error);
    }

    @Test
    void a_schedule_that_only_apply_knows_is_refused_by_the_plan() throws IOException {
        Fleet fleet = new Fleet(directory, JOB);
        fleet.edit("\"30 2 * * *\"", "host.m.address");

        assertThat(fleet.runExpecting(1, "plan", "-replace=host.m"))
                .contains("Value not known until apply", "\"schedule\" of service.report");
    }

    @Test
    void pruning_comes_changes_and_goes_without_touching_the_engine() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        String pruned = WORKER.replace("\"27.5\"", "\"27.5\"\nprune {}\n");
        fleet.edit(WORKER, pruned);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("Install the prune timer on w-1")
                .doesNotContain("engine.w");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("prune {}", "prune { unused_for = \"24h\" }");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("2 to change")
                .doesNotContain("engine.w", "changed outside");
        fleet.runSuccessfully("plan", "-detailed-exitcode");

        fleet.edit("prune { unused_for = \"24h\" }", "");
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).contains("Remove the prune timers from w-1");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    /** Sends the update that a timer does. */
    public static void start(FakeSwarm swarm, String job) {
        ObjectNode service = swarm.objects("services").stream()
                .filter(each -> each.at("/Spec/Name").asString().equals(job))
                .findFirst()
                .orElseThrow();
        swarm.byHand("services", service.path("ID").asString(), changed -> {
            changed.withObject("/Spec/Labels")
                    .put(
                            JobLabels.STARTED,
                            Long.toString(Instant.parse("2026-01-01T01:30:00Z").getEpochSecond()));
            changed.withObject("/JobStatus/JobIteration")
                    .put("Index", changed.at("/JobStatus/JobIteration/Index").asInt(0) + 1);
            changed.put("JobDue", true);
            if (changed.at("/Spec/Mode/ReplicatedJob") instanceof ObjectNode mode) {
                mode.put("TotalCompletions", 1);
            } else {
                changed.withArray("/Spec/TaskTemplate/Placement/Constraints")
                        .removeAll()
                        .add(JobLabels.RUNNING)
                        .add("node.role==manager");
            }
        });
        swarm.reconcile();
    }

    private static void start(Fleet fleet) {
        start(fleet.swarm(), "report");
    }
}
