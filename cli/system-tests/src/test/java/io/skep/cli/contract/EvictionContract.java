package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.GLOBAL;
import static io.skep.cli.contract.ContractSwarm.NEVER_RESTART;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.contract.ContractSwarm.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What becomes of tasks that end, or whose node changes. */
interface EvictionContract {
    String ON_C_OR_D = "Placement/Constraints=['node.hostname!=a','node.hostname!=b']";

    ContractSwarm swarm();

    /** Creates a service with one task on d, which may move only to c. */
    private String createOnD(String name, String... settings) throws Exception {
        swarm().updateNode("c", "/Availability='pause'");
        String id = swarm().createOn(name, "d", settings);
        swarm().updateNode("c", "/Availability='active'");
        return id;
    }

    @Test
    default void eviction_by_a_drain_moves_replicas_for_good_and_stops_global_tasks_for_its_duration()
            throws Exception {
        createOnD("web", ON_C_OR_D);
        swarm().createOn("agent", "d", GLOBAL, ON_WORKER);

        swarm().updateNode("d", "/Availability='drain'");
        swarm().awaitTasks("web", "shutdown/shutdown", "running/running");
        swarm().awaitTasks("agent", "shutdown/shutdown");

        swarm().updateNode("d", "/Availability='active'");
        swarm().awaitRunningOn("agent", "d");
        swarm().awaitRunningOn("web", "c");
    }

    @Test
    default void eviction_is_final_for_a_task_that_must_not_restart_until_the_next_update() throws Exception {
        createOnD("web", ON_C_OR_D, NEVER_RESTART);
        swarm().createOn("agent", "d", GLOBAL, ON_WORKER, NEVER_RESTART);

        swarm().updateNode("d", "/Availability='drain'");
        swarm().awaitTasks("agent", "shutdown/shutdown");
        swarm().updateNode("d", "/Availability='active'");
        swarm().awaitSteadyTasks("web", "shutdown/shutdown");
        swarm().awaitTasks("agent", "shutdown/shutdown");

        swarm().updateService("web", "ForceUpdate=1");
        swarm().awaitTasks("web", "shutdown/shutdown", "running/running");
    }

    @Test
    default void eviction_counts_as_a_restart_attempt() throws Exception {
        createOnD("web", ON_C_OR_D, "RestartPolicy/MaxAttempts=1");
        swarm().updateNode("d", "/Availability='drain'");
        swarm().awaitRunningOn("web", "c");
        swarm().updateNode("d", "/Availability='active'");
        swarm().updateNode("c", "/Availability='drain'");
        swarm().awaitSteadyTasks("web", "shutdown/shutdown", "shutdown/shutdown");
    }

    @Test
    default void eviction_for_a_lost_label_rejects_the_task_and_spares_a_paused_node() throws Exception {
        swarm().updateNode("d", "/Labels={'disk':'ssd'}");
        swarm().createOn("db", "d", "Placement/Constraints=['node.labels.disk==ssd']");

        swarm().updateNode("d", "/Availability='pause'", "/Labels={}");
        swarm().create("new", ON_WORKER);
        swarm().awaitTask(
                        "new",
                        "pending/running",
                        "no suitable node (scheduling constraints not satisfied on 3 nodes; 1 node not available for new tasks)");
        swarm().awaitSteadyTasks("db", "running/running");

        swarm().updateNode("d", "/Availability='active'");
        swarm().awaitTask("db", "rejected/shutdown", "assigned node no longer meets constraints");
        swarm().awaitTasks("db", "rejected/shutdown", "pending/running");
    }

    @Test
    default void eviction_from_a_node_that_is_down_leaves_its_tasks_listed_as_running() throws Exception {
        createOnD("web", ON_C_OR_D);
        swarm().createOn("agent", "d", GLOBAL, ON_WORKER);
        String removed = swarm().createOn("removed", "d", ON_WORKER);
        Map<String, List<String>> onD = Map.of("node", List.of(swarm().nodeId("d")));
        swarm().hosts.freeze("d");
        try {
            swarm().awaitNode("d", "down");
            swarm().awaitTasks("web", "running/shutdown", "running/running");
            swarm().awaitTasks("agent", "running/shutdown");
            swarm().delete("/services/" + removed);
            swarm().eventually(() -> assertThat(swarm().tasks(onD))
                    .extracting(Task::status)
                    .containsExactlyInAnyOrder("running/shutdown", "running/shutdown", "running/remove"));
            swarm().eventually(() -> assertThat(swarm().tasks(Map.of("name", List.of("removed."))))
                    .extracting(Task::status)
                    .containsExactly("running/remove"));
        } finally {
            swarm().hosts.thaw("d");
        }
        swarm().awaitTasks("web", "shutdown/shutdown", "running/running");
        swarm().awaitTasks("agent", "shutdown/shutdown", "running/running");
        swarm().eventually(() -> assertThat(swarm().tasks(onD)).hasSize(3));
    }

    @Test
    default void eviction_from_a_removed_node_orphans_replicas_and_deletes_global_tasks() throws Exception {
        createOnD("web", ON_C_OR_D);
        swarm().createOn("agent", "d", GLOBAL, ON_WORKER);
        swarm().delete("/nodes/" + swarm().nodeId("d") + "?force=true");
        try {
            swarm().awaitTasks("web", "orphaned/shutdown", "running/running");
            swarm().awaitTasks("agent");
        } finally {
            swarm().post("d", "/swarm/leave?force=true", json("{}"));
            swarm().join("d", swarm().token("Worker"));
        }
    }

    @Test
    default void eviction_by_an_engine_restart_replaces_the_task() throws Exception {
        swarm().createOn("web", "d", ON_WORKER);
        String before = swarm().running("web").getFirst().id();
        swarm().hosts.restartEngine("d");
        swarm().eventually(() -> assertThat(swarm().running("web"))
                .extracting(Task::id)
                .hasSize(1)
                .doesNotContain(before));
        // The old task was shut down if the restart took long enough for the node to count as down.
        swarm().eventually(() -> assertThat(swarm().tasks("web"))
                .filteredOn(task -> task.id().equals(before))
                .extracting(Task::status)
                .containsAnyOf("failed/shutdown", "shutdown/shutdown"));
    }

    @Test
    default void restarts_follow_the_condition_and_the_number_of_attempts() throws Exception {
        String onFailure = "RestartPolicy/Condition='on-failure'";
        swarm().create("done", TaskProgram.SUCCEED.setting(), onFailure);
        swarm().create("failing", TaskProgram.FAIL.setting(), onFailure, "RestartPolicy/MaxAttempts=1");
        swarm().create("again", TaskProgram.SUCCEED.setting(), "RestartPolicy/MaxAttempts=1");

        swarm().awaitTasks("done", "complete/shutdown");
        swarm().awaitTasks("again", "complete/shutdown", "complete/shutdown");
        swarm().awaitSteadyTasks("failing", "failed/shutdown", "failed/shutdown");
        assertThat(swarm().tasks("failing")).extracting(Task::error).containsOnly("task: non-zero exit (1)");
    }

    @Test
    default void restarts_wait_as_ready_tasks_and_leave_a_history_of_five() throws Exception {
        swarm().create("waiting", TaskProgram.FAIL.setting(), "RestartPolicy/Delay=3600000000000");
        swarm().create("lacking", TaskProgram.MISSING.setting(), "RestartPolicy/Delay=3600000000000");
        swarm().awaitTask("waiting", "ready/ready", "");
        swarm().awaitTaskWithoutImage("lacking", "rejected/ready");

        swarm().create("web", TaskProgram.MISSING.setting());
        swarm().awaitTaskWithoutImage("web", "rejected/shutdown");
        Set<String> seen = new HashSet<>();
        swarm().eventually(() -> {
            List<Task> tasks = swarm().tasks("web");
            tasks.forEach(task -> seen.add(task.id()));
            assertThat(seen).hasSizeGreaterThan(6);
            assertThat(tasks).hasSize(5);
        });
    }
}
