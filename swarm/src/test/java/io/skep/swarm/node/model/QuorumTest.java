package io.skep.swarm.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.NodeView;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class QuorumTest {

    private static final Address A = Fleet.node("a");
    private static final Address B = Fleet.node("b");
    private static final Address C = Fleet.node("c");

    /**
     * Each letter is a node, and the first node is the one removed: r is a reachable manager, u an unreachable manager,
     * w a worker.
     */
    @ParameterizedTest
    @CsvSource({
        "r,      0, 0, false",
        "rr,     1, 1, true",
        "ru,     1, 0, false",
        "rrr,    2, 2, true",
        "rru,    2, 1, false",
        "urr,    2, 2, true",
        "rrrru,  4, 3, true",
        "rrruu,  4, 2, false",
        "urrru,  4, 3, true",
        "wrru,   3, 2, true",
    })
    void a_majority_of_the_remaining_managers_must_be_reachable(
            String states, int remaining, int reachable, boolean hasQuorum) {
        List<NodeView> entries = new ArrayList<>();
        for (int index = 0; index < states.length(); index++) {
            entries.add(entry("n" + index, states.charAt(index)));
        }
        Quorum quorum = Quorum.of(entries, "n0");
        assertThat(quorum.remaining()).isEqualTo(remaining);
        assertThat(quorum.reachable()).isEqualTo(reachable);
        assertThat(quorum.hasQuorum()).isEqualTo(hasQuorum);
    }

    @Test
    void a_manager_is_demoted_while_the_others_have_a_quorum() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.context.run(fleet.role(C, "manager", "worker"));
        fleet.context.run(fleet.role(B, "manager", "worker"));
        assertThat(fleet.swarmOf("a").objects("nodes").stream()
                        .map(NodeView::new)
                        .filter(NodeView::isManager))
                .hasSize(1);
    }

    @Test
    void a_demotion_that_would_lose_quorum_is_refused_without_any_write() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.engine("c").silence();
        int writes = fleet.engine("a").writes().size();

        assertThatThrownBy(() -> fleet.context.run(fleet.role(B, "manager", "worker")))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isFalse())
                .hasMessage("Cannot remove the manager b: only 1 of the 2 remaining managers would be reachable,"
                        + " which is not a quorum. Bring the other managers back online first");
        assertThat(fleet.engine("a").writes()).hasSize(writes);
    }

    @Test
    void a_dead_manager_can_be_removed_while_the_others_have_a_quorum() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.engine("c").silence();
        fleet.context.makeUnreachable("c");
        fleet.context.run(fleet.removalSteps(C, "manager"));
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void the_only_manager_is_not_demoted_while_the_swarm_stays() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        assertThatThrownBy(() -> fleet.context.run(fleet.removalSteps(A, "manager")))
                .hasMessageContaining("Cannot demote a: it is the only manager");
        assertThat(fleet.engine("a").member().state()).isEqualTo("active");
    }

    @Test
    void waits_while_nodes_are_unknown_after_a_leader_change() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.swarmOf("a").forgetStates(4);
        fleet.context.run(fleet.role(C, "manager", "worker"));
        assertThat(fleet.swarmOf("a").objects("nodes").stream()
                        .map(NodeView::new)
                        .filter(NodeView::isManager))
                .hasSize(2);
    }

    @Test
    void a_promoted_worker_becomes_a_reachable_manager() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.run(fleet.role(B, "worker", "manager"));
        assertThat(fleet.context.outputs(B).get("role"))
                .isEqualTo(Fleet.spec("manager").get("role"));
    }

    private static NodeView entry(String id, char state) {
        ObjectNode entry = EngineJson.object().put("ID", id);
        entry.set("Spec", EngineJson.object().put("Role", state == 'w' ? "worker" : "manager"));
        if (state != 'w') {
            entry.set(
                    "ManagerStatus",
                    EngineJson.object().put("Reachability", state == 'r' ? "reachable" : "unreachable"));
        }
        return new NodeView(entry);
    }
}
