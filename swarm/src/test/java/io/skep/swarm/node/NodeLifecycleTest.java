package io.skep.swarm.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarmContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.RemoveNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class NodeLifecycleTest {

    private static final Address A = Fleet.node("a");
    private static final Address B = Fleet.node("b");
    private static final Address C = Fleet.node("c");

    @Test
    void a_worker_that_an_interrupted_run_joined_as_a_manager_is_demoted() {
        FakePlanContext planContext = Fleet.planKeepingSwarm()
                .withObserved(Fleet.node("a"), new Observed.Present(Fleet.spec("manager"), Entries.NONE));

        assertThat(new NodeType(_ -> List.of(), SwarmTeardown.NEVER)
                        .createSteps(new Change.Create(Fleet.node("a"), Fleet.spec("worker"), true), planContext))
                .extracting(step -> step.getClass().getSimpleName())
                .containsExactly("JoinNode", "DemoteNode", "ApplyNodeSettings");
        assertThat(new NodeType(_ -> List.of(), SwarmTeardown.NEVER)
                        .createSteps(new Change.Create(Fleet.node("a"), Fleet.spec("manager"), true), planContext))
                .extracting(step -> step.getClass().getSimpleName())
                .containsExactly("JoinNode", "ApplyNodeSettings");
    }

    @Test
    void a_manager_is_demoted_before_its_engine_is_changed() {
        Change.Update engine = new Change.Update(Address.of("engine", "a"), Entries.NONE, Entries.NONE, List.of());
        Change.Update demotion = new Change.Update(A, Fleet.spec("manager"), Fleet.spec("worker"), List.of());

        assertThat(new NodeType(_ -> List.of(), SwarmTeardown.NEVER)
                        .stepsBeforeDependencyChange(
                                demotion, engine, Fleet.planKeepingSwarm().withChange(engine)))
                .containsExactly(new DemoteNode(A, DemoteNode.SWARM_STAYS));
        assertThat(new NodeType(_ -> List.of(), SwarmTeardown.NEVER)
                        .updateSteps(demotion, Fleet.planKeepingSwarm().withChange(engine)))
                .extracting(step -> step.getClass().getSimpleName())
                .containsExactly("ApplyNodeSettings");
        assertThat(new NodeType(_ -> List.of(), SwarmTeardown.NEVER).updateSteps(demotion, Fleet.planKeepingSwarm()))
                .extracting(step -> step.getClass().getSimpleName())
                .containsExactly("DemoteNode", "ApplyNodeSettings");
    }

    @Test
    void the_join_token_appears_only_in_the_join_request() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");

        assertThat(fleet.engine("b").requests())
                .filteredOn(request -> request.contains("/swarm/join"))
                .singleElement()
                .asString()
                .contains(
                        "\"AdvertiseAddr\":\"10.0.0.11\"",
                        "\"RemoteAddrs\":[\"10.0.0.10:2377\"]",
                        "\"Availability\":\"active\"");
        String everything = fleet.context.lines()
                + fleet.context.outputs("node").toString()
                + fleet.context.outputs("swarm")
                + fleet.joinSteps(B, "worker")
                + fleet.engine("a").commands()
                + fleet.engine("b").commands();
        assertThat(everything).doesNotContain("SWMTKN").doesNotContain("secretof");
        assertThat(fleet.engine("a").requests().toString()).doesNotContain("SWMTKN");
    }

    @Test
    void joining_is_idempotent() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.run(fleet.joinSteps(B, "worker"));
        fleet.context.forget(B);
        fleet.context.run(fleet.joinSteps(B, "worker"));

        assertThat(fleet.engine("b").writes()).containsExactly("POST /swarm/join");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void rejects_a_token_from_another_ca_without_printing_it() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        Entries tampered = fleet.context.outputs(Cluster.ADDRESS).with("ca_digest", Values.text("0".repeat(50)));
        FakeSwarmContext context = new FakeSwarmContext(Fleet.OWNERSHIP) {
            @Override
            public Entries outputs(Address address) {
                return address.equals(Cluster.ADDRESS) ? tampered : super.outputs(address);
            }
        };
        fleet.engines.forEach((name, engine) -> context.withHost(name, engine.address(), engine));

        assertThatThrownBy(() -> context.run(fleet.joinSteps(B, "worker")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("another certificate authority")
                .message()
                .doesNotContain("SWMTKN")
                .doesNotContain("secretof");
        assertThat(fleet.engine("b").writes()).isEmpty();
    }

    @Test
    void a_node_is_observed_with_the_configured_values() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        Observed.Present observed = (Observed.Present) fleet.readNode(B, "worker");
        assertThat(observed.values()).isEqualTo(Fleet.spec("worker"));
        assertThat(Values.textOf(observed.outputs(), "address")).contains("10.0.0.11");
        assertThat(Values.textOf(observed.outputs(), "hostname")).contains("b");
    }

    @Test
    void keeps_unmanaged_labels_and_removes_labels_dropped_from_the_topology() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        String id = Values.textOf(fleet.context.outputs(A), "node_id").orElseThrow();
        fleet.swarmOf("a")
                .byHand(
                        "nodes",
                        id,
                        node -> ((ObjectNode) node.path("Spec").path("Labels"))
                                .put("size", "huge")
                                .put("theirs", "1")
                                .put("old", "x"));
        Entries before = ((Observed.Present) fleet.readNode(A, "manager")).values();
        assertThat(Values.textMapOf(before, "labels")).isEqualTo(Map.of("size", "huge", "theirs", "1", "old", "x"));

        List<Difference> differences =
                List.of(new Difference("labels[\"old\"]", Values.text("x"), Value.NOTHING, false));
        fleet.context.run(fleet.node.updateSteps(
                new Change.Update(A, before, Fleet.spec("manager"), differences), Fleet.planKeepingSwarm()));

        Entries after = ((Observed.Present) fleet.readNode(A, "manager")).values();
        assertThat(Values.textMapOf(after, "labels")).isEqualTo(Map.of("size", "small", "theirs", "1"));
    }

    @Test
    void a_removed_worker_is_drained_leaves_and_is_deleted() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.run(fleet.removalSteps(B, "worker"));

        assertThat(fleet.engine("b").member().state()).isEqualTo("inactive");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
        String id = Values.textOf(fleet.context.outputs(B), "node_id").orElseThrow();
        assertThat(fleet.engine("a")
                        .writes()
                        .subList(
                                fleet.engine("a").writes().size() - 2,
                                fleet.engine("a").writes().size()))
                .containsExactly("POST /nodes/" + id + "/update", "DELETE /nodes/" + id);
        assertThat(fleet.readNode(B, "worker")).isEqualTo(new Observed.Absent());
    }

    @Test
    void a_demoted_manager_leaves_only_after_it_learns_of_the_demotion() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.engine("b").member().staleManagerRole(true);
        List<Step> steps = fleet.removalSteps(B, "manager");
        fleet.context.run(steps.subList(0, 2));
        fleet.context.onPause(() -> fleet.engine("b").member().staleManagerRole(false));
        fleet.context.run(steps.subList(2, steps.size()));

        assertThat(fleet.engine("b").member().state()).isEqualTo("inactive");
        assertThat(fleet.engine("b").requests())
                .filteredOn(request -> request.contains("/swarm/leave"))
                .singleElement()
                .asString()
                .contains("force=false");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void waits_for_an_interrupted_join_that_is_still_pending() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        fleet.engine("b").member().setStateAndError("pending", "");
        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isEqualTo(new Observed.Absent());

        fleet.context.onPause(() -> fleet.engine("b").member().setStateAndError("inactive", ""));
        fleet.context.run(fleet.joinSteps(B, "worker"));
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void a_host_whose_interrupted_join_failed_is_forced_to_leave_and_rejoins() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        fleet.engine("b").member().setStateAndError("error", "context deadline exceeded");
        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isEqualTo(new Observed.Absent());

        fleet.context.run(fleet.joinSteps(B, "worker"));
        assertThat(fleet.engine("b").writes()).containsExactly("POST /swarm/leave", "POST /swarm/join");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(2);
    }

    @Test
    void removing_is_idempotent() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.run(fleet.removalSteps(B, "worker"));
        fleet.context.run(fleet.removalSteps(B, "worker"));
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
    }

    @Test
    void a_node_whose_host_is_gone_is_observed_as_not_joined_and_is_removed() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.engine("b").silence();
        fleet.context.deleteHost("b");

        Observed.Present observed = (Observed.Present) fleet.readNode(B, "worker");
        assertThat(Values.boolOf(observed.values(), "joined")).contains(false);
        fleet.context.run(fleet.removalSteps(B, "worker"));
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
    }

    @Test
    void a_node_on_an_unreachable_host_still_counts_as_joined() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.makeUnreachable("b");
        Observed.Present observed = (Observed.Present) fleet.readNode(B, "worker");
        assertThat(Values.boolOf(observed.values(), "joined")).contains(true);
    }

    @Test
    void a_host_is_reported_down_only_once_a_manager_that_answers_has_lost_its_node() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c", "d").formSwarm("a=manager", "b=manager", "c=manager", "d=worker");
        fleet.context.makeUnreachable("a");
        Address worker = Fleet.node("d").host();
        assertThat(DownReport.listsAsDown(fleet.context, worker)).isFalse();

        fleet.engine("d").silence();
        assertThat(DownReport.listsAsDown(fleet.context, worker)).isTrue();

        fleet.context.makeUnreachable("b");
        fleet.context.makeUnreachable("c");
        assertThat(DownReport.listsAsDown(fleet.context, worker)).isFalse();
    }

    @Test
    void a_node_that_left_manually_is_replaced_without_an_orphaned_entry() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        String previousId = Values.textOf(fleet.context.outputs(B), "node_id").orElseThrow();
        fleet.engine("b").member().setMembership("inactive", "", null);
        Observed.Present observed = (Observed.Present) fleet.readNode(B, "worker");

        fleet.replace(B, observed.values(), Fleet.spec("worker"));

        assertThat(fleet.swarmOf("a").objects("nodes"))
                .hasSize(2)
                .noneMatch(node -> node.path("ID").asString("").equals(previousId));
        assertThat(((Observed.Present) fleet.readNode(B, "worker")).values()).isEqualTo(Fleet.spec("worker"));
    }

    @Test
    void a_node_whose_entry_was_force_removed_leaves_and_rejoins() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        String id = Values.textOf(fleet.context.outputs(B), "node_id").orElseThrow();
        fleet.engine("b").silence();
        fleet.context.run(List.of(new RemoveNode(B)));
        fleet.engine("b").wake();

        assertThat(((Observed.Present) fleet.readNode(B, "worker")).values().get("joined"))
                .isEqualTo(Values.bool(false));
        fleet.context.run(fleet.removalSteps(B, "worker"));
        assertThat(fleet.engine("b").member().state()).isEqualTo("inactive");
        fleet.context.run(fleet.joinSteps(B, "worker"));
        assertThat(Values.textOf(fleet.context.outputs(B), "node_id").orElseThrow())
                .isNotEqualTo(id);
    }

    @Test
    void a_host_in_another_swarm_is_foreign_and_is_left_unchanged() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        FakeSwarmContext foreignSwarm =
                new FakeSwarmContext(new Ownership("theirs", "another")).withHost("b", "10.0.0.11", fleet.engine("b"));
        foreignSwarm.run(List.of(new InitSwarm(Cluster.ADDRESS, B.as("host"), Entries.NONE, Entries.NONE)));
        int before = fleet.engine("b").writes().size();

        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.reason())
                                .contains("b is in a swarm that another state of skep manages", "theirs"));
        assertThatThrownBy(() -> fleet.context.run(fleet.joinSteps(B, "worker")))
                .satisfies(failure -> assertThat(NextStep.of(failure))
                        .last()
                        .asString()
                        .contains("mv /var/lib/docker/swarm ")
                        .doesNotContain("leave"));
        assertThat(fleet.engine("b").writes()).hasSize(before);
    }

    @Test
    void a_host_of_another_workspace_points_to_that_workspace_and_moves_no_data() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        Ownership staging = new Ownership(fleet.context.ownership().topology() + "-staging", "another");
        new FakeSwarmContext(staging)
                .withHost("b", "10.0.0.11", fleet.engine("b"))
                .run(List.of(new InitSwarm(Cluster.ADDRESS, B.as("host"), Entries.NONE, Entries.NONE)));

        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.nextSteps())
                                .allMatch(NextStep.Manual.class::isInstance)
                                .first()
                                .asString()
                                .contains("-workspace=staging"));
        assertThatThrownBy(() -> fleet.context.run(fleet.joinSteps(B, "worker")))
                .satisfies(failure -> assertThat(NextStep.of(failure))
                        .asString()
                        .contains("-workspace=staging")
                        .doesNotContain("mv "));
    }

    @Test
    void waits_for_a_rebooting_host_instead_of_skipping_it() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.engine("b").silence();
        fleet.context.onPause(() -> fleet.engine("b").wake());
        fleet.context.run(fleet.removalSteps(B, "worker"));

        assertThat(fleet.engine("b").member().state()).isEqualTo("inactive");
        assertThat(fleet.swarmOf("a").objects("nodes")).hasSize(1);
    }

    @Test
    void an_unstored_node_is_identified_or_demoted_before_its_engine_is_changed() {
        Change.Update engine = new Change.Update(Address.of("engine", "a"), Entries.NONE, Entries.NONE, List.of());
        FakePlanContext planContext =
                Fleet.planKeepingSwarm().withChange(new Change.Create(A, Fleet.spec("manager"), true));
        NodeType node = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);

        assertThat(node.stepsBeforeDependencyChange(
                        new Change.Update(A, Fleet.spec("manager"), Fleet.spec("manager"), List.of()),
                        engine,
                        planContext.withChange(engine)))
                .containsExactly(new IdentifyNode(A));
        Change.Update demotion = new Change.Update(A, Fleet.spec("manager"), Fleet.spec("worker"), List.of());
        assertThat(node.stepsBeforeDependencyChange(demotion, engine, planContext))
                .containsExactly(new DemoteNode(A, DemoteNode.SWARM_STAYS));
        assertThat(node.stepsBeforeDependencyChange(
                        demotion,
                        engine,
                        planContext.withChange(new Change.Create(Cluster.ADDRESS, Entries.NONE, true))))
                .isEmpty();
    }

    @Test
    void a_worker_of_unknown_managers_is_foreign() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        Fleet foreignSwarm = new Fleet("x");
        FakeSwarmContext context = new FakeSwarmContext(new Ownership("theirs", "another"))
                .withHost("x", "10.9.9.9", new FakeEngine("x", "10.9.9.9"))
                .withHost("b", "10.0.0.11", fleet.engine("b"));
        context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "x"), Entries.NONE, Entries.NONE)));
        context.run(foreignSwarm.joinSteps(Fleet.node("x"), "manager"));
        context.run(foreignSwarm.joinSteps(B, "worker"));

        assertThat(fleet.context.connectReadOnly(fleet.node, B, Optional.empty()))
                .isInstanceOf(Observed.Foreign.class);
    }

    @Test
    void the_error_for_a_locked_engine_includes_the_engine_message() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager");
        fleet.engine("b").member().setStateAndError("locked", "Swarm is encrypted and needs to be unlocked");
        assertThatThrownBy(() -> fleet.context.run(fleet.joinSteps(B, "worker")))
                .hasMessageContaining("b: the host is in another swarm (locked: Swarm is encrypted");
    }

    @Test
    void a_stored_node_is_unreachable_if_no_manager_responds() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.makeUnreachable("a");
        assertThat(fleet.readNode(B, "worker")).isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void a_node_on_a_new_host_is_absent_without_any_request() throws Exception {
        Fleet fleet = new Fleet("a");
        assertThat(fleet.context.connectReadOnly(fleet.node, C, Optional.empty()))
                .isEqualTo(new Observed.Absent());
    }

    @Test
    void uses_another_manager_when_the_first_does_not_respond() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.engine("a").silence();
        fleet.context.run(List.of(new ApplyNodeSettings(
                C, Fleet.spec("manager").with("availability", Values.text("pause")), Entries.NONE)));
        assertThat(Values.textOf(((Observed.Present) fleet.readNode(C, "manager")).values(), "availability"))
                .contains("pause");
    }

    @Test
    void the_swarm_ends_when_its_last_manager_leaves() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        for (String member : List.of("b=worker", "a=manager")) {
            fleet.context.run(fleet.node.deleteSteps(
                    new Change.Delete(Fleet.node(member), Fleet.spec(member.split("=", 2)[1]), "destroy"),
                    new FakePlanContext()));
        }
        assertThat(fleet.engine("a").member().state()).isEqualTo("inactive");
        assertThat(fleet.engine("b").member().state()).isEqualTo("inactive");
    }

    @Test
    void a_swarm_with_unmanaged_services_is_not_dissolved() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        new EngineApi("a", fleet.engine("a"))
                .post(
                        new ApiPath("/services/create"),
                        EngineJson.parse(
                                "{\"Name\":\"theirs\",\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"x\"}},\"Mode\":{\"Replicated\":{\"Replicas\":1}}}"));
        assertThatThrownBy(() -> fleet.context.run(fleet.node.deleteSteps(
                        new Change.Delete(A, Fleet.spec("manager"), "destroy"), new FakePlanContext())))
                .hasMessageContaining("it runs services that skep does not manage: theirs");
        assertThat(fleet.engine("a").member().state()).isEqualTo("active");
    }

    @Test
    void a_swarm_with_only_imported_services_is_dissolved() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        String id =
                fleet.swarmOf("a").makeByHand("services", EngineJson.object().put("Name", "taken"));
        fleet.context.addOutputs(
                Address.of("service", "taken"),
                Entries.NONE.with("service_id", Values.text(id)).with("imported", Values.bool(true)));

        fleet.context.run(
                fleet.node.deleteSteps(new Change.Delete(A, Fleet.spec("manager"), "destroy"), new FakePlanContext()));

        assertThat(fleet.engine("a").member().state()).isEqualTo("inactive");
    }
}
