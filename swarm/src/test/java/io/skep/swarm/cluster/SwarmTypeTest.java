package io.skep.swarm.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarmContext;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeAddresses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SwarmTypeTest {

    private static final Entries SPEC = Entries.NONE
            .with("task_history_limit", Values.number(3))
            .with("dispatcher_heartbeat", Values.text("7s"))
            .with("subnet_size", Values.number(26))
            .with("labels", Values.textEntries(Map.of("team", "blue")));

    @Test
    void the_init_request_has_the_ownership_labels() {
        assertThat(EngineJson.write(SwarmDocument.initRequest(
                        SPEC, new NodeAddresses("0.0.0.0:2377", "10.0.0.10", Optional.empty()), Fleet.OWNERSHIP)))
                .isEqualTo("""
                        {"ListenAddr":"0.0.0.0:2377","AdvertiseAddr":"10.0.0.10","SubnetSize":26,"Spec":{"Labels":{\
                        "io.skep.topology":"shop","io.skep.lineage":"3f0c6f3e-0000-4000-8000-000000000001",\
                        "io.skep.address":"swarm.cluster","team":"blue"},\
                        "Orchestration":{"TaskHistoryRetentionLimit":3},"Dispatcher":{"HeartbeatPeriod":7000000000}}}\
                        """);
    }

    @Test
    void an_update_keeps_unmanaged_fields() {
        var current = EngineJson.parse(
                "{\"Name\":\"default\",\"Raft\":{\"ElectionTick\":10},\"Labels\":{\"theirs\":\"1\",\"old\":\"x\"}}");
        Entries removals = Entries.NONE.with("labels", Values.texts(List.of("old")));
        String patched = EngineJson.write(
                SwarmDocument.patch((tools.jackson.databind.node.ObjectNode) current, SPEC, removals, Fleet.OWNERSHIP));
        assertThat(patched)
                .startsWith("{\"Name\":\"default\",\"Raft\":{\"ElectionTick\":10},\"Labels\":{\"theirs\":\"1\",")
                .doesNotContain("old");
    }

    @Test
    void the_swarm_is_initialized_on_the_desired_manager_with_the_lowest_address() {
        FakePlanContext planContext = new FakePlanContext()
                .withDesired(Address.of("node", "a"), Fleet.spec("worker"))
                .withDesired(Address.of("node", "c"), Fleet.spec("manager"))
                .withDesired(Address.of("node", "b"), Fleet.spec("manager"));
        assertThat(new SwarmType().createSteps(new Change.Create(Cluster.ADDRESS, SPEC, false), planContext))
                .containsExactly(new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE));
    }

    @Test
    void an_unstored_swarm_on_a_host_that_is_no_longer_a_node_is_dissolved_and_initialized_elsewhere() {
        Entries outputs = Entries.NONE.with("manager", Values.text("host.a"));
        FakePlanContext planContext = new FakePlanContext()
                .withObserved(Cluster.ADDRESS, new Observed.Present(SPEC, outputs))
                .withDesired(Address.of("node", "b"), Fleet.spec("manager"));
        Change.Create create = new Change.Create(Cluster.ADDRESS, SPEC, true);

        assertThat(new SwarmType().createSteps(create, planContext))
                .containsExactly(
                        new DissolveSwarm(Cluster.ADDRESS),
                        new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE));
        assertThat(new SwarmType()
                        .createSteps(create, planContext.withDesired(Address.of("node", "a"), Fleet.spec("worker"))))
                .containsExactly(
                        new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE),
                        new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE));
    }

    @Test
    void initializing_is_idempotent() throws Exception {
        Fleet fleet = new Fleet("a");
        var steps = List.<Step>of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE));
        fleet.context.run(steps);
        fleet.context.run(steps);

        assertThat(fleet.engine("a").writes()).containsExactly("POST /swarm/init");
        assertThat(fleet.context.outputs(Cluster.ADDRESS).entries())
                .containsOnlyKeys("cluster_id", "ca_digest", "manager");
    }

    @Test
    void a_new_swarm_is_observed_with_the_configured_values() throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));

        Observed.Present observed =
                (Observed.Present) fleet.context.connectReadOnly(fleet.swarm, Cluster.ADDRESS, Optional.of(SPEC));
        SPEC.entries()
                .forEach((name, desired) ->
                        assertThat(observed.values().get(name)).isEqualTo(desired));
        assertThat(fleet.engine("a").requests()).noneMatch(request -> request.contains("/swarm "));
    }

    @Test
    void a_swarm_from_an_interrupted_run_is_found_by_its_labels() throws Exception {
        Fleet fleet = new Fleet("a", "b");
        fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE)));
        fleet.context.forget(Cluster.ADDRESS);

        assertThat(fleet.context.connectReadOnly(fleet.swarm, Cluster.ADDRESS, Optional.empty()))
                .isInstanceOf(Observed.Present.class);
        assertThat(Values.textOf(fleet.context.outputs(Cluster.ADDRESS), "manager"))
                .contains("host.b");
    }

    @Test
    void a_swarm_without_stored_nodes_is_dissolved_when_it_is_destroyed() throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));
        for (int attempt = 0; attempt < 2; attempt++) {
            fleet.context.run(fleet.swarm.deleteSteps(
                    new Change.Delete(Cluster.ADDRESS, SPEC, "destroy"), new FakePlanContext()));
        }
        assertThat(fleet.engine("a").member().state()).isEqualTo("inactive");
        assertThat(fleet.engine("a").writes()).containsExactly("POST /swarm/init", "POST /swarm/leave");
    }

    @Test
    void destroying_a_swarm_skips_a_host_that_is_gone_or_in_another_swarm() throws Exception {
        Fleet fleet = new Fleet("a", "b");
        var dissolve = List.<Step>of(new DissolveSwarm(Cluster.ADDRESS));
        fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));
        Entries stored = fleet.context.outputs(Cluster.ADDRESS);
        fleet.context.run(dissolve);
        assertThat(Cluster.id(fleet.context)).isEmpty();
        fleet.context.addOutputs(Cluster.ADDRESS, stored);
        FakeSwarmContext foreignContext =
                new FakeSwarmContext(new Ownership("theirs", "another")).withHost("a", "10.0.0.10", fleet.engine("a"));
        foreignContext.run(
                List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)));
        fleet.context.run(dissolve);
        assertThat(fleet.engine("a").member().state()).isEqualTo("active");
        fleet.context.addOutputs(Cluster.ADDRESS, stored);
        fleet.context.deleteHost("a");
        fleet.context.run(dissolve);
    }

    @Test
    void a_foreign_swarm_is_left_unchanged() throws Exception {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext foreignContext =
                new FakeSwarmContext(new Ownership("theirs", "another")).withHost("a", "10.0.0.10", engine);
        foreignContext.run(
                List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)));
        FakeSwarmContext ownContext = new FakeSwarmContext(Fleet.OWNERSHIP).withHost("a", "10.0.0.10", engine);

        assertThatThrownBy(() -> ownContext.run(
                        List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a is already in a swarm")
                .hasMessageContaining("topology \"theirs\"")
                .satisfies(failure -> assertThat(NextStep.of(failure))
                        .last()
                        .asString()
                        .contains("mv /var/lib/docker/swarm ")
                        .doesNotContain("leave"));
    }

    @Test
    void unresponsive_managers_make_the_swarm_unreachable_not_absent() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.makeUnreachable("a");
        assertThat(fleet.context.connectReadOnly(fleet.swarm, Cluster.ADDRESS, Optional.of(SPEC)))
                .isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void a_swarm_whose_only_host_is_certainly_gone_is_absent() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        ReadOnlyContext context = new ReadOnlyContext(fleet.context);
        fleet.context.deleteHost("a");
        assertThat(fleet.swarm.read(
                        context,
                        new RefreshTarget(
                                Cluster.ADDRESS,
                                Optional.empty(),
                                Optional.of(SPEC),
                                fleet.context.outputs(Cluster.ADDRESS))))
                .isEqualTo(new Observed.Absent());
    }

    @Test
    void a_host_name_is_resolved_to_an_ip_address_to_advertise() throws Exception {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext context = new FakeSwarmContext(Fleet.OWNERSHIP).withHost("a", "a.example.org", engine);
        engine.answers(
                Command.readOnly("getent", "ahostsv4", "a.example.org"),
                new CommandResult(0, "10.0.0.10     STREAM a.example.org\n10.0.0.10     DGRAM\n", ""));
        assertThat(AdvertiseAddress.resolve(context, Address.of("host", "a"), Optional.empty()))
                .isEqualTo("10.0.0.10");
    }

    @Test
    void the_private_address_is_advertised_in_preference_to_the_connection_address() throws Exception {
        FakeSwarmContext context = new FakeSwarmContext(Fleet.OWNERSHIP) {
            @Override
            public Entries outputs(Address address) {
                return super.outputs(address).with("private_address", Values.text("10.1.0.5"));
            }
        };
        context.withHost("a", "198.51.100.7", new FakeEngine("a", "198.51.100.7"));
        assertThat(AdvertiseAddress.resolve(context, Address.of("host", "a"), Optional.empty()))
                .isEqualTo("10.1.0.5");
    }

    @Test
    void a_host_name_that_resolves_to_loopback_requires_advertise_addr() {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext context = new FakeSwarmContext(Fleet.OWNERSHIP).withHost("a", "a.example.org", engine);
        engine.answers(
                Command.readOnly("getent", "ahostsv4", "a.example.org"),
                new CommandResult(0, "127.0.1.1 STREAM a\n", ""));
        assertThatThrownBy(() -> AdvertiseAddress.resolve(context, Address.of("host", "a"), Optional.empty()))
                .hasMessageContaining("advertise_addr");
    }

    @Test
    void settings_are_updated_through_a_manager_only_when_they_differ() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(List.of(new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE)));
        fleet.context.run(List.of(new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE)));
        assertThat(fleet.engine("a").writes().stream().filter("POST /swarm/update"::equals))
                .hasSize(1);
    }

    @Test
    void the_digest_of_a_trust_root_is_fifty_base_36_characters() {
        assertThat(Cluster.digest("")).hasSize(50).matches("[0-9a-z]+");
    }

    @Test
    void a_removed_setting_is_reset_to_its_default() {
        Entries removals = SwarmDocument.removals(
                List.of(new Difference("task_history_limit", Values.number(3), Value.NOTHING, false)));
        assertThat(EngineJson.write(SwarmDocument.patch(EngineJson.object(), Entries.NONE, removals, Fleet.OWNERSHIP)))
                .endsWith("\"Orchestration\":{\"TaskHistoryRetentionLimit\":5}}");
    }
}
