package io.skep.swarm.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.network.HostLinks;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.SwarmDirectory;
import io.skep.swarm.network.host.GossipPort;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages, the recovery and the return to three managers after two of three managers are lost. */
class RecoveryTest {

    private static final Address A = Address.of("host", "a");
    private static final String TIMESTAMP = "2026-11-22T020000Z";

    private static Fleet fleetWithLostQuorum() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c", "w").formSwarm("a=manager", "b=manager", "c=manager", "w=worker");
        for (String name : List.of("b", "c")) {
            fleet.engine(name).silence();
            fleet.context.makeUnreachable(name);
        }
        fleet.engine("a").answers(SwarmDirectory.copy("/var/lib/docker", TIMESTAMP), new CommandResult(0, "", ""));
        return fleet;
    }

    private static State state(Fleet fleet) {
        TreeMap<Address, ResourceState> resources = new TreeMap<>();
        Entries spec = Entries.NONE.with("data_path_port", Values.number(7777));
        Address node = A.as("node");
        resources.put(node, ResourceState.settled(node, Entries.NONE, fleet.context.outputs(node), new TreeSet<>()));
        resources.put(Cluster.ADDRESS, ResourceState.settled(Cluster.ADDRESS, spec, Entries.NONE, new TreeSet<>()));
        return new State("lineage", 1, "shop", resources, new TreeMap<>());
    }

    private static List<Step> recoverySteps(Fleet fleet) {
        return RecoveryOperations.recoverySteps(state(fleet), A, TIMESTAMP);
    }

    @Test
    void reports_a_lost_quorum_with_each_managers_status_and_the_recovery_command() throws Exception {
        Fleet fleet = fleetWithLostQuorum();

        assertThat(Managers.find(fleet.context))
                .isInstanceOfSatisfying(Managers.SearchResult.Unavailable.class, silent -> {
                    assertThat(silent.leaderless()).hasValueSatisfying(leaderless -> {
                        assertThat(leaderless.hasLostQuorum()).isTrue();
                        assertThat(leaderless.responding()).containsExactly(A);
                    });
                    assertThat(silent.reason())
                            .isEqualTo(
                                    "the swarm has lost quorum: only 1 of its 3 managers responds (a), but 2 are needed to"
                                            + " change anything (b: no route to host; c: no route to host)");
                    assertThat(silent.nextSteps()).endsWith(NextStep.skep("swarm", "recover"));
                });
        for (Address address : List.of(Fleet.node("a"), Fleet.node("w"))) {
            assertThat(fleet.readNode(address, "manager")).isInstanceOf(Observed.Unreachable.class);
        }
        assertThat(fleet.context.connectReadOnly(fleet.swarm, Cluster.ADDRESS, Optional.of(Entries.NONE)))
                .isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void does_not_report_a_lost_quorum_during_a_leader_election() {
        LeaderlessSwarm electing = new LeaderlessSwarm(
                new TreeSet<>(List.of(A, Address.of("host", "b"))), new TreeSet<>(), new TreeMap<>());

        assertThat(electing.hasLostQuorum()).isFalse();
        assertThat(electing.describe()).contains("currently has no leader");
        assertThat(electing.nextSteps())
                .singleElement()
                .asString()
                .contains("port 2377")
                .doesNotContain("recover");
    }

    @Test
    void keeps_the_cluster_on_the_best_manager_and_removes_the_other_managers() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        String cluster = Values.textOf(fleet.context.outputs(Cluster.ADDRESS), "cluster_id")
                .orElseThrow();

        fleet.context.run(recoverySteps(fleet));

        assertThat(fleet.swarmOf("a").objects("nodes"))
                .extracting(node -> node.path("Description").path("Hostname").asString(""))
                .containsExactlyInAnyOrder("a", "w");
        assertThat(Values.textOf(fleet.context.outputs(Cluster.ADDRESS), "cluster_id"))
                .hasValue(cluster);
        assertThat(fleet.engine("a").requests())
                .filteredOn(request -> request.contains("ForceNewCluster"))
                .singleElement()
                .asString()
                .contains("\"ForceNewCluster\":true", "\"DataPathPort\":7777", "\"AdvertiseAddr\":\"10.0.0.10\"")
                .doesNotContain("AutoLock");
        assertThat(fleet.engine("a").commands())
                .startsWith(
                        GossipPort.IS_HELD.line(),
                        HostLinks.READ.line(),
                        SwarmDirectory.copy("/var/lib/docker", TIMESTAMP).line());
        assertThat(fleet.context.lines()).anyMatch(line -> line.contains("Removed manager b"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void gives_the_same_result_when_rerun_after_an_interruption_at_any_step(int completedSteps) throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.context.run(recoverySteps(fleet).subList(0, completedSteps));

        fleet.context.run(recoverySteps(fleet));

        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
        assertThat(fleet.engine("a").requests())
                .filteredOn(request -> request.contains("ForceNewCluster"))
                .hasSize(1);
    }

    @Test
    void detects_an_interrupted_recovery() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.context.run(recoverySteps(fleet).subList(0, 2));

        assertThat(detectInterrupted(fleet)).isEmpty();
        fleet.engine("a")
                .answers(
                        RaftCommands.listCopies("/var/lib/docker"),
                        new CommandResult(0, "/var/lib/docker/swarm-before-now\n", ""));
        assertThat(detectInterrupted(fleet)).hasValueSatisfying(interrupted -> {
            assertThat(interrupted.host()).isEqualTo(A);
            assertThat(interrupted.staleManagers())
                    .hasSize(2)
                    .first()
                    .asString()
                    .startsWith("b (");
        });
        fleet.context.run(recoverySteps(fleet));
        assertThat(detectInterrupted(fleet)).isEmpty();
    }

    private static Optional<InterruptedRecovery> detectInterrupted(Fleet fleet) throws Exception {
        return InterruptedRecovery.detect(fleet.context, (Managers.SearchResult.Reached) Managers.find(fleet.context));
    }

    @Test
    void does_not_force_a_new_cluster_if_the_node_id_differs_from_the_state() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        List<Step> steps = recoverySteps(fleet);
        String otherNodeId =
                Values.textOf(fleet.context.outputs(Fleet.node("b")), "node_id").orElseThrow();
        fleet.engine("a").member().setMembership("active", otherNodeId, fleet.swarmOf("a"));

        assertThatThrownBy(() -> fleet.context.run(steps))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a has the node ID " + otherNodeId + ", but skep expected")
                .hasMessageContaining("so it was not changed");
        assertThat(fleet.engine("a").requests()).noneMatch(request -> request.contains("ForceNewCluster"));
    }

    @Test
    void does_not_treat_an_unreadable_key_as_unencrypted() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.engine("a")
                .answers(
                        RaftCommands.testKeyEncrypted("/var/lib/docker"),
                        new CommandResult(2, "", "grep: swarm-node.key: No such file"));

        assertThatThrownBy(() -> fleet.context.run(recoverySteps(fleet)))
                .hasMessageContaining("cannot determine whether the manager is autolocked")
                .hasMessageContaining("No such file");
        assertThat(fleet.engine("a").requests()).noneMatch(request -> request.contains("ForceNewCluster"));
    }

    @Test
    void lost_managers_that_return_empty_rejoin_through_a_normal_plan() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.context.run(recoverySteps(fleet));
        for (String name : List.of("b", "c")) {
            fleet.engine(name).member().setMembership("inactive", "", null);
            fleet.engine(name).wake();
            fleet.context.withHost(name, fleet.engine(name).address(), fleet.engine(name));

            assertThat(fleet.readNode(Fleet.node(name), "manager")).isInstanceOf(Observed.Absent.class);
            fleet.context.forget(Fleet.node(name));
            fleet.context.run(fleet.joinSteps(Fleet.node(name), "manager"));
        }

        assertThat(fleet.swarmOf("a").objects("nodes"))
                .filteredOn(node -> node.has("ManagerStatus"))
                .hasSize(3);
    }

    @Test
    void does_not_force_a_new_cluster_if_the_quorum_has_returned() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.engine("b").wake();

        assertThatThrownBy(() -> fleet.context.run(recoverySteps(fleet)))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("there is nothing to recover");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(4);
    }

    @Test
    void rejects_an_autolocked_manager_before_changing_it() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.engine("a").answers(RaftCommands.testKeyEncrypted("/var/lib/docker"), new CommandResult(0, "", ""));
        int before = fleet.engine("a").writes().size();

        assertThatThrownBy(() -> fleet.context.run(recoverySteps(fleet))).hasMessageContaining("autolocked");
        fleet.engine("a").member().setStateAndError("locked", "locked");
        assertThatThrownBy(() -> fleet.context.run(recoverySteps(fleet))).hasMessageContaining("autolocked");

        assertThat(fleet.engine("a").writes()).hasSize(before);
    }

    @Test
    void stops_before_any_change_if_the_raft_log_cannot_be_copied() throws Exception {
        Fleet fleet = fleetWithLostQuorum();
        fleet.engine("a")
                .answers(
                        SwarmDirectory.copy("/var/lib/docker", TIMESTAMP),
                        new CommandResult(1, "", "cp: No space left on device"));

        assertThatThrownBy(() -> fleet.context.run(recoverySteps(fleet)))
                .hasMessageContaining("No space left on device")
                .hasMessageContaining("nothing was changed");
        assertThat(fleet.engine("a").requests()).noneMatch(request -> request.contains("ForceNewCluster"));
    }
}
