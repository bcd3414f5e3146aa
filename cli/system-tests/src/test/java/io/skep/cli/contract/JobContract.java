package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.NEVER_RESTART;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.skep.cli.contract.ContractSwarm.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Services whose tasks run to completion. */
interface JobContract {
    String GLOBAL_JOB = "/Mode={'GlobalJob':{}}";

    ContractSwarm swarm();

    static String job(int completions, int concurrent) {
        return "/Mode={'ReplicatedJob':{'TotalCompletions':" + completions + ",'MaxConcurrent':" + concurrent + "}}";
    }

    @Test
    default void job_completes_in_slots_that_count_from_zero() throws Exception {
        swarm().create("job", job(2, 1), TaskProgram.SUCCEED.setting());
        swarm().awaitSteadyTasks("job", "complete/complete", "complete/complete");
        assertThat(swarm().tasks("job")).extracting(Task::slot).containsExactlyInAnyOrder(0, 1);
        assertThat(swarm().service("job").at("/JobStatus/JobIteration")).isEqualTo(json("{}"));
    }

    @Test
    default void job_runs_its_maximum_at_once_and_stays_on_a_drained_node() throws Exception {
        swarm().create("job", job(3, 2), ON_WORKER);
        swarm().awaitTasks("job", "running/complete", "running/complete");
        swarm().updateNode("d", "/Availability='drain'");
        swarm().awaitSteadyTasks("job", "running/complete", "running/complete");
    }

    @Test
    default void job_runs_again_at_any_update_and_its_earlier_tasks_still_count_as_up_to_date() throws Exception {
        swarm().create("job", job(1, 1), TaskProgram.SUCCEED.setting());
        swarm().awaitTasks("job", "complete/complete");
        swarm().updateService("job", "/Labels={'team':'blue'}");

        swarm().awaitTasks("job", "complete/complete", "complete/complete");
        assertThat(swarm().service("job").at("/JobStatus/JobIteration/Index").asInt())
                .isEqualTo(1);
        assertThat(swarm().service("job").has("UpdateStatus")).isFalse();
        assertThat(swarm().tasks(Map.of("service", List.of("job"), "_up-to-date", List.of("true"))))
                .extracting(Task::iteration)
                .containsExactlyInAnyOrder(0, 1);
    }

    @Test
    default void job_that_is_updated_while_it_runs_loses_its_task() throws Exception {
        swarm().create("job", job(1, 1));
        swarm().awaitTasks("job", "running/complete");
        swarm().updateService("job", TaskProgram.SUCCEED.setting());
        swarm().awaitTasks("job", "complete/complete");
    }

    @Test
    default void job_that_has_used_up_its_attempts_stays_failed_until_it_is_forced() throws Exception {
        swarm().create(
                        "job",
                        job(2, 1),
                        TaskProgram.FAIL.setting(),
                        "RestartPolicy/Condition='on-failure'",
                        "RestartPolicy/MaxAttempts=1");
        swarm().awaitTasks("job", "failed/shutdown", "failed/shutdown");
        swarm().updateNode("d", "/Labels={'any':'change'}");
        swarm().awaitSteadyTasks("job", "failed/shutdown", "failed/shutdown");

        swarm().updateService("job", "ForceUpdate=1");
        swarm().awaitSteadyTasks("job", "failed/shutdown", "failed/shutdown", "failed/shutdown", "failed/shutdown");
        assertThat(swarm().tasks("job"))
                .extracting(Task::slot, Task::iteration)
                .containsExactlyInAnyOrder(tuple(0, 0), tuple(0, 0), tuple(0, 1), tuple(0, 1));
    }

    @Test
    default void job_without_restarts_has_one_attempt_unless_two_of_its_tasks_fail_side_by_side() throws Exception {
        swarm().create("single", job(1, 1), TaskProgram.FAIL.setting(), NEVER_RESTART);
        swarm().create("pair", job(2, 2), TaskProgram.FAIL.setting(), NEVER_RESTART);
        swarm().eventually(() -> assertThat(swarm().tasks("pair")).hasSizeGreaterThan(3));
        swarm().awaitSteadyTasks("single", "failed/shutdown");
    }

    @Test
    default void job_that_is_global_runs_on_the_nodes_that_qualify_when_it_is_updated() throws Exception {
        swarm().updateNode("c", "/Availability='pause'");
        swarm().create("job", GLOBAL_JOB, TaskProgram.SUCCEED.setting(), EvictionContract.ON_C_OR_D);
        swarm().awaitSteadyTasks("job", "complete/complete");
        swarm().updateNode("c", "/Availability='active'");
        swarm().awaitSteadyTasks("job", "complete/complete");

        swarm().updateService("job", "ForceUpdate=1");
        swarm().eventually(() -> assertThat(swarm().tasks("job"))
                .extracting(Task::host, Task::status, Task::iteration)
                .containsExactlyInAnyOrder(tuple("c", "complete/complete", 1), tuple("d", "complete/complete", 1)));
    }

    @Test
    default void job_that_is_global_ignores_its_maximum_of_attempts() throws Exception {
        swarm().create("job", GLOBAL_JOB, ON_WORKER, TaskProgram.FAIL.setting(), "RestartPolicy/MaxAttempts=1");
        Set<String> seen = new HashSet<>();
        swarm().eventually(() -> {
            swarm().tasks("job").forEach(task -> seen.add(task.id()));
            assertThat(seen).hasSizeGreaterThan(3);
        });
    }
}
