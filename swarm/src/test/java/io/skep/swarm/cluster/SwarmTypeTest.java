package io.skep.swarm.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakePlanContext;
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
        assertThat(EngineJson.write(SwarmDocument.init(
                        SPEC, new NodeAddresses("0.0.0.0:2377", "10.0.0.10", Optional.empty()), Fleet.OURS)))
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
        Entries dropped = Entries.NONE.with("labels", Values.texts(List.of("old")));
        String patched = EngineJson.write(
                SwarmDocument.patch((tools.jackson.databind.node.ObjectNode) current, SPEC, dropped, Fleet.OURS));
        assertThat(patched)
                .startsWith("{\"Name\":\"default\",\"Raft\":{\"ElectionTick\":10},\"Labels\":{\"theirs\":\"1\",")
                .doesNotContain("old");
    }

    @Test
    void the_swarm_is_initialized_on_the_desired_manager_with_the_lowest_address() {
        FakePlanContext planned = new FakePlanContext()
                .wants(Address.of("node", "a"), Fleet.spec("worker"))
                .wants(Address.of("node", "c"), Fleet.spec("manager"))
                .wants(Address.of("node", "b"), Fleet.spec("manager"));
        assertThat(new SwarmType().steps(new Change.Create(Cluster.ADDRESS, SPEC, false), planned))
                .containsExactly(new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE));
    }

    @Test
    void an_unstored_swarm_on_a_host_that_is_no_longer_a_node_is_dissolved_and_initialized_elsewhere() {
        Entries begun = Entries.NONE.with("manager", Values.text("host.a"));
        FakePlanContext planned = new FakePlanContext()
                .saw(Cluster.ADDRESS, new Observed.Present(SPEC, begun))
                .wants(Address.of("node", "b"), Fleet.spec("manager"));
        Change create = new Change.Create(Cluster.ADDRESS, SPEC, true);

        assertThat(new SwarmType().steps(create, planned))
                .containsExactly(
                        new DissolveSwarm(Cluster.ADDRESS),
                        new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE));
        assertThat(new SwarmType().steps(create, planned.wants(Address.of("node", "a"), Fleet.spec("worker"))))
                .containsExactly(
                        new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE),
                        new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE));
    }

    @Test
    void initializing_is_idempotent() throws Exception {
        Fleet fleet = new Fleet("a");
        var steps = List.<Step>of(
                new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE));
        fleet.world.run(steps);
        fleet.world.run(steps);

        assertThat(fleet.engine("a").writes()).containsExactly("POST /swarm/init");
        assertThat(fleet.world.outputs(Cluster.ADDRESS).entries())
                .containsOnlyKeys("cluster_id", "ca_digest", "manager");
    }

    @Test
    void a_new_swarm_is_observed_with_the_configured_values() throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.world.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));

        Observed.Present seen = (Observed.Present) fleet.world.look(fleet.swarm, Cluster.ADDRESS, Optional.of(SPEC));
        SPEC.entries()
                .forEach((name, wanted) -> assertThat(seen.values().get(name)).isEqualTo(wanted));
        assertThat(fleet.engine("a").requests()).noneMatch(request -> request.contains("/swarm "));
    }

    @Test
    void a_swarm_from_an_interrupted_run_is_found_by_its_labels() throws Exception {
        Fleet fleet = new Fleet("a", "b");
        fleet.world.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "b"), SPEC, Entries.NONE)));
        fleet.world.forget(Cluster.ADDRESS);

        assertThat(fleet.world.look(fleet.swarm, Cluster.ADDRESS, Optional.empty()))
                .isInstanceOf(Observed.Present.class);
        assertThat(Values.textOf(fleet.world.outputs(Cluster.ADDRESS), "manager"))
                .contains("host.b");
    }

    @Test
    void a_swarm_without_stored_nodes_is_dissolved_when_it_is_destroyed() throws Exception {
        Fleet fleet = new Fleet("a");
        fleet.world.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));
        for (int time = 0; time < 2; time++) {
            fleet.world.run(fleet.swarm.steps(new Change.Delete(Cluster.ADDRESS, SPEC, "destroy"), new FakePlanContext()));
        }
        assertThat(fleet.engine("a").member().state()).isEqualTo("inactive");
        assertThat(fleet.engine("a").writes()).containsExactly("POST /swarm/init", "POST /swarm/leave");
    }

    @Test
    void destroying_a_swarm_skips_a_host_that_is_gone_or_in_another_swarm() throws Exception {
        Fleet fleet = new Fleet("a", "b");
        var end = List.<Step>of(new DissolveSwarm(Cluster.ADDRESS));
        fleet.world.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE)));
        Entries recorded = fleet.world.outputs(Cluster.ADDRESS);
        fleet.world.run(end);
        assertThat(Cluster.id(fleet.world)).isEmpty();
        fleet.world.learned(Cluster.ADDRESS, recorded);
        FakeSwarmContext theirs = new FakeSwarmContext(new Ownership("theirs", "another")).with("a", "10.0.0.10", fleet.engine("a"));
        theirs.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)));
        fleet.world.run(end);
        assertThat(fleet.engine("a").member().state()).isEqualTo("active");
        fleet.world.learned(Cluster.ADDRESS, recorded);
        fleet.world.vanish("a");
        fleet.world.run(end);
    }

    @Test
    void a_foreign_swarm_is_left_unchanged() throws Exception {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext theirs = new FakeSwarmContext(new Ownership("theirs", "another")).with("a", "10.0.0.10", engine);
        theirs.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), Entries.NONE, Entries.NONE)));
        FakeSwarmContext ours = new FakeSwarmContext(Fleet.OURS).with("a", "10.0.0.10", engine);

        assertThatThrownBy(() ->
                        ours.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), SPEC, Entries.NONE))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("a is already in a swarm")
                .hasMessageContaining("topology \"theirs\"")
                .hasMessageContaining("docker swarm leave --force");
    }

    @Test
    void unresponsive_managers_make_the_swarm_unreachable_not_absent() throws Exception {
        Fleet fleet = new Fleet("a").formed("a=manager");
        fleet.world.silence("a");
        assertThat(fleet.world.look(fleet.swarm, Cluster.ADDRESS, Optional.of(SPEC)))
                .isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void a_swarm_whose_only_host_is_certainly_gone_is_absent() throws Exception {
        Fleet fleet = new Fleet("a").formed("a=manager");
        LookOnly window = new LookOnly(fleet.world);
        fleet.world.vanish("a");
        assertThat(fleet.swarm.look(
                        window,
                        new RefreshTarget(
                                Cluster.ADDRESS,
                                Optional.empty(),
                                Optional.of(SPEC),
                                fleet.world.outputs(Cluster.ADDRESS))))
                .isEqualTo(new Observed.Absent());
    }

    @Test
    void a_host_name_is_resolved_to_an_ip_address_to_advertise() throws Exception {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext world = new FakeSwarmContext(Fleet.OURS).with("a", "a.example.org", engine);
        engine.answers(
                Command.reading("getent", "ahostsv4", "a.example.org"),
                new CommandResult(0, "10.0.0.10     STREAM a.example.org\n10.0.0.10     DGRAM\n", ""));
        assertThat(AdvertiseAddress.of(world, Address.of("host", "a"), Entries.NONE))
                .isEqualTo("10.0.0.10");
    }

    @Test
    void the_private_address_is_advertised_in_preference_to_the_connection_address() throws Exception {
        FakeSwarmContext world = new FakeSwarmContext(Fleet.OURS) {
            @Override
            public Entries outputs(Address address) {
                return super.outputs(address).with("private_address", Values.text("10.1.0.5"));
            }
        };
        world.with("a", "198.51.100.7", new FakeEngine("a", "198.51.100.7"));
        assertThat(AdvertiseAddress.of(world, Address.of("host", "a"), Entries.NONE))
                .isEqualTo("10.1.0.5");
    }

    @Test
    void a_host_name_that_resolves_to_loopback_requires_advertise_addr() {
        FakeEngine engine = new FakeEngine("a", "10.0.0.10");
        FakeSwarmContext world = new FakeSwarmContext(Fleet.OURS).with("a", "a.example.org", engine);
        engine.answers(
                Command.reading("getent", "ahostsv4", "a.example.org"), new CommandResult(0, "127.0.1.1 STREAM a\n", ""));
        assertThatThrownBy(() -> AdvertiseAddress.of(world, Address.of("host", "a"), Entries.NONE))
                .hasMessageContaining("advertise_addr");
    }

    @Test
    void settings_are_updated_through_a_manager_only_when_they_differ() throws Exception {
        Fleet fleet = new Fleet("a").formed("a=manager");
        fleet.world.run(List.of(new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE)));
        fleet.world.run(List.of(new UpdateSwarm(Cluster.ADDRESS, SPEC, Entries.NONE)));
        assertThat(fleet.engine("a").writes().stream().filter("POST /swarm/update"::equals))
                .hasSize(1);
    }

    @Test
    void the_digest_of_a_trust_root_is_fifty_base_36_characters() {
        assertThat(Cluster.digest("")).hasSize(50).matches("[0-9a-z]+");
    }

    @Test
    void a_removed_setting_is_reset_to_its_default() {
        Entries dropped = SwarmDocument.dropped(List.of(new Difference(
                "task_history_limit", Values.number(3), Value.NOTHING, false)));
        assertThat(EngineJson.write(SwarmDocument.patch(EngineJson.object(), Entries.NONE, dropped, Fleet.OURS)))
                .endsWith("\"Orchestration\":{\"TaskHistoryRetentionLimit\":5}}");
    }
}
