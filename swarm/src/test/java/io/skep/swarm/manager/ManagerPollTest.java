package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.Fleet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ManagerPollTest {

    private final Fleet fleet = new Fleet("a", "b", "c");
    private final ManagerPoll<String> servingHost = new ManagerPoll<>(fleet.context, manager -> {
        manager.nodes();
        return manager.host();
    });

    @BeforeEach
    void form_a_swarm_and_read_once() throws Exception {
        fleet.formSwarm("a=manager", "b=manager", "c=manager");
        assertThat(servingHost.next()).isEqualTo("a");
    }

    @Test
    void later_reads_send_only_their_own_request() throws Exception {
        int before = fleet.engine("a").requests().size();

        servingHost.next();
        servingHost.next();

        assertThat(fleet.engine("a").requests()).hasSize(before + 2);
    }

    @Test
    void moves_to_another_manager_and_stays_there_when_the_first_stops_responding() throws Exception {
        fleet.engine("a").silence();
        assertThat(servingHost.next()).isEqualTo("b");

        fleet.engine("a").wake();
        assertThat(servingHost.next()).isEqualTo("b");
    }

    @Test
    void moves_to_another_manager_when_the_first_is_demoted() throws Exception {
        fleet.context.run(fleet.role(Fleet.node("a"), "manager", "worker"));

        assertThat(servingHost.next()).isEqualTo("b");
    }
}
