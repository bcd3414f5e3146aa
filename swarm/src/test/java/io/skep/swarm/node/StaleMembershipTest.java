package io.skep.swarm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.swarm.Fleet;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests hosts and node entries that a removal or an interrupted join left behind. */
class StaleMembershipTest {

    private static final Address B = Fleet.node("b");
    private static final Address C = Fleet.node("c");

    @Test
    void a_host_that_was_removed_while_unreachable_leaves_and_rejoins() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.engine("b").silence();
        fleet.context.run(fleet.removalSteps(B, "worker"));
        fleet.context.forget(B);
        fleet.engine("b").wake();
        assertThat(fleet.engine("b").member().state()).isEqualTo("active");

        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isEqualTo(new Observed.Absent());
        fleet.context.run(fleet.joinSteps(B, "worker"));

        assertThat(fleet.engine("b").writes()).endsWith("POST /swarm/leave", "POST /swarm/join");
        assertThat(fleet.readNode(B, "worker")).isInstanceOf(Observed.Present.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manager", "worker"})
    void a_removed_host_that_restarts_and_waits_for_its_swarm_rejoins(String role) throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=" + role, "c=manager");
        fleet.engine("b").silence();
        fleet.context.run(fleet.removalSteps(B, role));
        fleet.context.forget(B);
        fleet.engine("b").wake();
        fleet.engine("b").member().setStateAndError("pending", "");

        fleet.context.run(fleet.joinSteps(B, role));

        assertThat(fleet.engine("b").writes()).endsWith("POST /swarm/leave", "POST /swarm/join");
        assertThat(fleet.readNode(B, role)).isInstanceOf(Observed.Present.class);
    }

    @Test
    void a_stale_member_is_detected_even_if_one_of_its_managers_was_demoted() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=worker");
        fleet.engine("c").silence();
        fleet.context.run(fleet.removalSteps(C, "worker"));
        fleet.context.forget(C);
        fleet.context.run(fleet.role(B, "manager", "worker"));
        fleet.engine("c").wake();

        assertThat(fleet.context.connectReadOnly(fleet.node, C, Optional.empty()))
                .isEqualTo(new Observed.Absent());
    }

    @Test
    void an_orphaned_entry_is_removed_even_if_its_host_is_gone_and_not_in_the_topology() throws Exception {
        Fleet fleet = withUnstoredJoinOfLostHost();
        fleet.engine("b").silence();

        Observed observed = fleet.readNode(B, "worker");
        assertThat(observed).isEqualTo(new Observed.Absent("its entry among the nodes"));
        List<Step> steps = fleet.node.deleteSteps(
                new Change.Delete(B, Fleet.spec("worker"), "gone"),
                Fleet.planKeepingSwarm().withObserved(B, observed));
        assertThat(steps).containsExactly(new RemoveBrokenJoin(B));
        fleet.context.run(steps);

        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
        assertThat(fleet.readNode(B, "worker")).isEqualTo(new Observed.Absent());
    }

    @Test
    void an_orphaned_entry_is_removed_once_a_new_leader_knows_it_is_down() throws Exception {
        Fleet fleet = withUnstoredJoinOfLostHost();
        fleet.engine("b").silence();
        fleet.swarmOf("a").forgetStates(5);

        assertThat(fleet.readNode(B, "worker")).isEqualTo(new Observed.Absent("its entry among the nodes"));
        fleet.context.run(List.of(new RemoveBrokenJoin(B)));

        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
    }

    @Test
    void a_node_with_the_same_name_is_kept_if_a_new_leader_finds_it_ready() throws Exception {
        Fleet fleet = withUnstoredJoinOfLostHost();
        fleet.swarmOf("a").forgetStates(5);

        fleet.context.run(List.of(new RemoveBrokenJoin(B)));

        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void nothing_is_removed_while_the_node_status_stays_unknown() throws Exception {
        Fleet fleet = withUnstoredJoinOfLostHost();
        fleet.swarmOf("a").forgetStates(Integer.MAX_VALUE);

        assertThatThrownBy(() -> fleet.context.run(List.of(new RemoveBrokenJoin(B))))
                .hasMessageContaining("do not know yet whether a previous node of b is down");

        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    /**
     * Returns a fleet in which skep considers host b gone, while an engine with its name keeps running until it is
     * silenced.
     */
    private static Fleet withUnstoredJoinOfLostHost() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        fleet.context.run(List.of(new JoinNode(B, Fleet.spec("worker"))));
        fleet.context.forget(B);
        fleet.context.deleteHost("b");
        return fleet;
    }
}
