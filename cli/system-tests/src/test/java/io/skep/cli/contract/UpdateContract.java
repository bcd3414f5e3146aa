package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.GLOBAL;
import static io.skep.cli.contract.ContractSwarm.HOST_PORT;
import static io.skep.cli.contract.ContractSwarm.NEVER_RESTART;
import static io.skep.cli.contract.ContractSwarm.NOWHERE;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.answer;
import static io.skep.cli.contract.ContractSwarm.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.contract.ContractSwarm.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Rolling updates and rollbacks. An update whose new tasks find no node stands still, which shows its order and its
 * parallelism without a race.
 */
interface UpdateContract {
    /** The delay lets a real swarm notice a failure before it begins with the next slot. */
    String ONE_BY_ONE = "/UpdateConfig={'Parallelism':1,'Delay':2000000000,'Monitor':1000000000}";

    ContractSwarm swarm();

    private String imageOf(String specName) throws Exception {
        return swarm().service("web")
                .at("/" + specName + "/TaskTemplate/ContainerSpec/Image")
                .asString("none");
    }

    private List<String> runningImages() throws Exception {
        return swarm().running("web").stream().map(Task::image).toList();
    }

    @Test
    default void update_replaces_the_tasks_and_keeps_the_previous_spec_for_a_rollback() throws Exception {
        swarm().createOn("web", "d", ON_WORKER, ONE_BY_ONE);
        assertThat(swarm().service("web").has("UpdateStatus")).isFalse();
        assertThat(imageOf("PreviousSpec")).isEqualTo("none");

        swarm().updateService("web", TaskProgram.SLEEP_AGAIN.setting());
        assertThat(swarm().awaitUpdate("web", "completed")).isEqualTo("update completed");
        swarm().awaitTasks("web", "shutdown/shutdown", "running/running");
        assertThat(imageOf("PreviousSpec")).isEqualTo(TaskProgram.SLEEP.image());
        assertThat(swarm().tasks(Map.of("service", List.of("web"), "_up-to-date", List.of("true"))))
                .extracting(Task::image)
                .containsExactly(TaskProgram.SLEEP_AGAIN.image());

        rollBack();
        assertThat(swarm().awaitUpdate("web", "rollback_completed")).isEqualTo("rollback completed");
        assertThat(runningImages()).containsExactly(TaskProgram.SLEEP.image());
        assertThat(imageOf("PreviousSpec")).isEqualTo(TaskProgram.SLEEP_AGAIN.image());
    }

    private void rollBack() throws Exception {
        JsonNode service = swarm().service("web");
        swarm().post(
                        "a",
                        "/services/web/update?rollback=previous&version=" + service.at("/Version/Index"),
                        service.path("Spec"));
    }

    @Test
    default void update_of_labels_or_of_constraints_that_the_node_meets_replaces_nothing() throws Exception {
        swarm().createOn("web", "d", ON_WORKER);
        swarm().updateService("web", "/Labels={'team':'blue'}", "Placement/Constraints=['node.hostname==d']");
        swarm().awaitSteadyTasks("web", "running/running");
        assertThat(swarm().service("web").has("UpdateStatus")).isFalse();
    }

    @Test
    default void update_stops_as_many_tasks_first_as_its_parallelism() throws Exception {
        swarm().createOn("web", "ddd", replicas(3), ON_WORKER, "/UpdateConfig={'Parallelism':2}");
        swarm().updateService("web", NOWHERE);
        swarm().awaitSteadyTasks(
                        "web",
                        "running/running",
                        "shutdown/shutdown",
                        "shutdown/shutdown",
                        "pending/running",
                        "pending/running");
        assertThat(swarm().awaitUpdate("web", "updating")).isEqualTo("update in progress");
    }

    @Test
    default void update_that_starts_first_keeps_the_old_tasks_until_the_new_ones_run() throws Exception {
        swarm().createOn("web", "dd", replicas(2), ON_WORKER, "/UpdateConfig={'Parallelism':0,'Order':'start-first'}");
        swarm().updateService("web", "Placement/Constraints=['node.labels.new==yes']");
        swarm().awaitSteadyTasks("web", "running/running", "running/running", "pending/running", "pending/running");

        swarm().updateNode("c", "/Labels={'new':'yes'}");
        swarm().awaitUpdate("web", "completed");
        swarm().awaitRunningOn("web", "cc");
    }

    @Test
    default void update_moves_a_task_with_a_host_mode_port_if_it_can_and_cannot_start_first_if_not() throws Exception {
        swarm().updateNode("c", "/Availability='pause'");
        swarm().createOn("web", "d", EvictionContract.ON_C_OR_D, HOST_PORT);
        swarm().updateNode("c", "/Availability='active'");
        swarm().updateService("web", "ForceUpdate=1");
        swarm().awaitRunningOn("web", "c");

        swarm().updateNode("d", "/Availability='pause'");
        swarm().updateService("web", "ForceUpdate=2");
        swarm().awaitTasks("web", "shutdown/shutdown", "shutdown/shutdown", "running/running");

        swarm().updateService("web", "ForceUpdate=3", "/UpdateConfig={'Parallelism':1,'Order':'start-first'}");
        swarm().awaitSteadyTasks("web", "shutdown/shutdown", "shutdown/shutdown", "running/running", "pending/running");
    }

    @Test
    default void update_pauses_at_a_failure_until_the_next_update() throws Exception {
        swarm().createOn("web", "dd", replicas(2), ON_WORKER, ONE_BY_ONE);
        swarm().updateService("web", TaskProgram.MISSING.setting());
        assertThat(swarm().awaitUpdate("web", "paused"))
                .startsWith("update paused due to failure or early termination of task ");
        swarm().steadily(() -> assertThat(runningImages()).containsExactly(TaskProgram.SLEEP.image()));

        swarm().updateService("web", TaskProgram.SLEEP_AGAIN.setting());
        swarm().awaitUpdate("web", "completed");
        assertThat(runningImages()).hasSize(2).containsOnly(TaskProgram.SLEEP_AGAIN.image());
    }

    @Test
    default void update_that_fails_rolls_back_and_drops_the_previous_spec() throws Exception {
        swarm().createOn("web", "dd", replicas(2), ON_WORKER, ONE_BY_ONE, "/UpdateConfig/FailureAction='rollback'");
        List<Task> before = swarm().running("web");
        swarm().updateService("web", TaskProgram.MISSING.setting());

        assertThat(swarm().awaitUpdate("web", "rollback_completed")).isEqualTo("rollback completed");
        swarm().awaitRunningOn("web", "dd");
        assertThat(swarm().running("web")).filteredOn(before::contains).hasSize(1);
        assertThat(imageOf("Spec")).isEqualTo(TaskProgram.SLEEP.image());
        assertThat(imageOf("PreviousSpec")).isEqualTo("none");
    }

    @Test
    default void update_whose_rollback_fails_too_is_paused() throws Exception {
        swarm().create("web", TaskProgram.MISSING.setting(), NEVER_RESTART);
        swarm().awaitTasks("web", "rejected/shutdown");
        swarm().updateService("web", TaskProgram.SLEEP.setting());
        swarm().awaitUpdate("web", "completed");
        rollBack();
        assertThat(swarm().awaitUpdate("web", "rollback_paused")).startsWith("update paused due to failure");
    }

    @Test
    default void update_completes_despite_failures_if_it_is_to_continue_or_they_are_tolerated() throws Exception {
        swarm().createOn("web", "dd", replicas(2), ON_WORKER, ONE_BY_ONE, "/UpdateConfig/FailureAction='continue'");
        swarm().createOn("tolerant", "d", ON_WORKER, ONE_BY_ONE, "/UpdateConfig/MaxFailureRatio=1");
        for (String service : List.of("web", "tolerant")) {
            swarm().updateService(service, TaskProgram.MISSING.setting());
        }
        for (String service : List.of("web", "tolerant")) {
            swarm().awaitUpdate(service, "completed");
            assertThat(swarm().running(service)).isEmpty();
        }
    }

    @Test
    default void update_that_starts_first_keeps_the_old_task_if_the_new_one_is_rejected() throws Exception {
        swarm().createOn("web", "d", ON_WORKER, ONE_BY_ONE, "/UpdateConfig/Order='start-first'");
        swarm().updateService("web", TaskProgram.MISSING.setting());
        swarm().awaitUpdate("web", "paused");
        swarm().steadily(() -> assertThat(runningImages()).containsExactly(TaskProgram.SLEEP.image()));
    }

    @Test
    default void update_is_refused_for_an_old_version_another_mode_or_name_and_a_rollback_to_nothing()
            throws Exception {
        String id = swarm().create("web", replicas(0));
        assertThat(answer(this::rollBack))
                .isEqualTo("400 rpc error: code = FailedPrecondition desc = service " + id
                        + " does not have a previous spec");
        JsonNode old = swarm().service("web");
        swarm().updateService("web", "ForceUpdate=1");
        assertThat(answer(() -> swarm().post(
                                "a", "/services/web/update?version=" + old.at("/Version/Index"), old.path("Spec"))))
                .isEqualTo("500 rpc error: code = Unknown desc = update out of sequence");
        assertThat(answer(() -> swarm().updateService("web", GLOBAL)))
                .isEqualTo("501 rpc error: code = Unimplemented desc = service mode change is not allowed");
        assertThat(answer(() -> swarm().updateService("web", "/Name='other'")))
                .isEqualTo("501 rpc error: code = Unimplemented desc = renaming services is not supported");
    }
}
