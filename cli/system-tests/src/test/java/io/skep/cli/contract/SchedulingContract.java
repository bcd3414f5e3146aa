package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.GLOBAL;
import static io.skep.cli.contract.ContractSwarm.HOST_PORT;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.contract.ContractSwarm.Task;
import org.junit.jupiter.api.Test;

/** Where the scheduler puts tasks, and what it says if it cannot. */
interface SchedulingContract {
    ContractSwarm swarm();

    @Test
    default void scheduling_spreads_a_service_and_breaks_ties_by_the_total_number_of_tasks() throws Exception {
        swarm().createOn("first", "abc", replicas(3), "Placement/Constraints=['node.role==manager']");
        swarm().createOn("second", "d");
        assertThat(swarm().tasks("first")).extracting(Task::slot).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    default void scheduling_waits_for_a_node_that_meets_all_constraints() throws Exception {
        swarm().updateNode("a", "/Labels={'disk':'ssd'}");
        swarm().create("db", "Placement/Constraints=['node.labels.disk == SSD','node.hostname!=a']");
        swarm().awaitTask(
                        "db", "pending/running", "no suitable node (scheduling constraints not satisfied on 4 nodes)");

        swarm().updateNode("c", "/Labels={'disk':'ssd'}");
        swarm().awaitRunningOn("db", "c");
        assertThat(swarm().tasks("db")).hasSize(1);
    }

    @Test
    default void scheduling_spreads_over_the_groups_of_a_preference_and_a_missing_label_is_a_group() throws Exception {
        swarm().updateNode("a", "/Labels={'zone':'east'}");
        swarm().updateNode("b", "/Labels={'zone':'east'}");
        // Swarm gives the share of a group without room to any other, so c has no group of its own.
        swarm().updateNode("c", "/Availability='pause'", "/Labels={'zone':'east'}");
        swarm().createOn(
                        "web",
                        "abdd",
                        replicas(4),
                        "Placement/Preferences=[{'Spread':{'SpreadDescriptor':'node.labels.zone'}}]");
    }

    @Test
    default void scheduling_honors_the_maximum_per_node() throws Exception {
        swarm().createOn("web", "d", replicas(2), ON_WORKER, "Placement/MaxReplicas=1");
        swarm().awaitTask(
                        "web",
                        "pending/running",
                        "no suitable node (scheduling constraints not satisfied on 3 nodes; max replicas per node limit exceed)");
    }

    @Test
    default void scheduling_waits_until_another_service_releases_its_reservation() throws Exception {
        String most = "Resources/Reservations/MemoryBytes="
                + swarm().node("d").at("/Description/Resources/MemoryBytes").asLong() * 2 / 3;
        swarm().createOn("first", "d", ON_WORKER, most);
        swarm().create("second", ON_WORKER, most);
        swarm().awaitTask(
                        "second",
                        "pending/running",
                        "no suitable node (scheduling constraints not satisfied on 3 nodes; insufficient resources on 1 node)");

        swarm().delete("/services/first");
        swarm().awaitRunningOn("second", "d");
    }

    @Test
    default void scheduling_gives_a_host_mode_port_to_one_task_of_a_node() throws Exception {
        swarm().createOn("first", "d", ON_WORKER, HOST_PORT);
        swarm().create("second", ON_WORKER, HOST_PORT);
        swarm().awaitTask(
                        "second",
                        "pending/running",
                        "no suitable node (scheduling constraints not satisfied on 3 nodes; host-mode port already in use on 1 node)");
        swarm().create("third", ON_WORKER, HOST_PORT, GLOBAL);
        swarm().awaitTask("third", "pending/running", "host-mode port already in use on 1 node");
    }

    @Test
    default void scheduling_gives_a_global_service_a_task_on_each_node_that_comes_to_qualify() throws Exception {
        swarm().updateNode("b", "/Labels={'agent':'yes'}");
        swarm().createOn("agent", "b", GLOBAL, "Placement/Constraints=['node.labels.agent==yes']");
        swarm().updateNode("d", "/Labels={'agent':'yes'}");
        swarm().awaitRunningOn("agent", "bd");
        assertThat(swarm().tasks("agent")).extracting(Task::slot).containsExactly(0, 0);
    }

    @Test
    default void scheduling_leaves_tasks_pending_on_another_platform_even_if_the_service_is_global() throws Exception {
        String foreign = "Placement/Platforms=[{'Architecture':'s390x','OS':'linux'}]";
        swarm().create("web", foreign);
        swarm().create("agent", foreign, GLOBAL, ON_WORKER);
        swarm().awaitTask("web", "pending/running", "no suitable node (unsupported platform on 4 nodes)");
        swarm().awaitTask("agent", "pending/running", "unsupported platform on 1 node");
    }

    @Test
    default void scheduling_scales_down_on_the_fullest_node_and_deletes_the_tasks() throws Exception {
        swarm().updateNode("a", "/Availability='pause'");
        swarm().createOn("web", "dd", replicas(2), "Placement/Constraints=['node.hostname!=b','node.hostname!=c']");
        swarm().updateNode("a", "/Availability='active'");
        swarm().updateService("web", replicas(3));
        swarm().awaitRunningOn("web", "add");

        swarm().updateService("web", replicas(2));
        swarm().awaitTasks("web", "running/running", "running/running");
        swarm().awaitRunningOn("web", "ad");
    }
}
