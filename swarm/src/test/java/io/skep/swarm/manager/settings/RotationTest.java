package io.skep.swarm.manager.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.ResourceUpdateFixture;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a credential is rotated when its value in the {@code rotate} block changes, and only then. */
@Tag("long")
class RotationTest {

    private static Entries rotate(String name, String value) {
        return Entries.NONE.with("rotate", Values.textEntries(Map.of(name, value)));
    }

    private static ResourceUpdateFixture swarm(Fleet fleet, Entries stored) {
        return new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, stored);
    }

    @Test
    void the_initial_value_of_a_new_swarm_rotates_nothing() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        String root = digest(fleet);
        Fleet other = new Fleet("a");
        other.context.run(
                List.of(new InitSwarm(Cluster.ADDRESS, Fleet.node("a").as("host"), rotate("ca", "1"), Entries.NONE)));

        assertThat(swarm(other, rotate("ca", "1")).differences(rotate("ca", "1")))
                .isEmpty();
        assertThat(other.swarmOf("a").spec().path("CAConfig").has("ForceRotate"))
                .isFalse();
        assertThat(root).isNotEmpty();
    }

    @Test
    void a_changed_value_rotates_both_join_tokens_once_even_if_the_step_is_repeated() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        String worker = fleet.swarmOf("a").token("worker");
        String manager = fleet.swarmOf("a").token("manager");
        List<Step> steps = swarm(fleet, Entries.NONE).steps(rotate("join_tokens", "2"));

        fleet.context.run(steps);
        String rotatedToken = fleet.swarmOf("a").token("worker");
        fleet.context.run(steps);

        assertThat(rotatedToken).isNotEqualTo(worker);
        assertThat(fleet.swarmOf("a").token("manager")).isNotEqualTo(manager);
        assertThat(fleet.swarmOf("a").token("worker")).isEqualTo(rotatedToken);
        assertThat(fleet.context.outputs("swarm").toString() + fleet.context.lines())
                .doesNotContain("SWMTKN");
    }

    @Test
    void waits_for_a_new_root_certificate_and_stores_its_digest() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        String before = digest(fleet);
        ResourceUpdateFixture swarm = swarm(fleet, Entries.NONE);

        swarm.apply(rotate("ca", "2"));

        assertThat(digest(fleet)).isNotEqualTo(before);
        assertThat(fleet.swarmOf("a").token("worker")).contains(digest(fleet));
        assertThat(swarm.differences(rotate("ca", "2"))).isEmpty();
    }

    @Test
    void waits_until_every_node_trusts_the_new_root_certificate() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");

        swarm(fleet, Entries.NONE).apply(rotate("ca", "2"));

        assertThat(fleet.swarmOf("a").objects("nodes"))
                .extracting(node ->
                        Cluster.digest(node.at("/Description/TLSInfo/TrustRoot").asString()))
                .containsOnly(digest(fleet));
    }

    @Test
    void a_ready_node_that_holds_up_a_rotation_is_named_and_awaited_once() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.swarmOf("a")
                .byHand(
                        "nodes",
                        fleet.engine("b").member().nodeId(),
                        node -> node.withObject("/Description/TLSInfo")
                                .put("CertIssuerPublicKey", "the former root's"));
        List<Step> steps = swarm(fleet, Entries.NONE).steps(rotate("ca", "2"));

        assertThatThrownBy(() -> fleet.context.run(steps))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isFalse())
                .hasMessageEndingWith("it is still missing on b");
    }

    @Test
    void an_interrupted_rotation_is_reported_as_pending_and_is_not_started_again() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        ResourceUpdateFixture swarm = swarm(fleet, Entries.NONE);
        List<Step> steps = swarm.steps(rotate("ca", "2"));
        fleet.engine("b").silence();
        assertThatThrownBy(() -> fleet.context.run(steps))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isFalse())
                .hasMessageContaining("b is down")
                .hasMessageContaining("Bring it back");

        assertThat(swarm.differences(rotate("ca", "2"))).hasSize(1);
        fleet.engine("b").wake();
        swarm.apply(rotate("ca", "2"));

        assertThat(swarm.differences(rotate("ca", "2"))).isEmpty();
        assertThat(fleet.swarmOf("a")
                        .spec()
                        .path("CAConfig")
                        .path("ForceRotate")
                        .asInt(0))
                .isEqualTo(1);
    }

    @Test
    void rotates_the_unlock_key_without_storing_or_printing_it() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        Entries locked = Entries.NONE.with("autolock", Values.bool(true));
        ResourceUpdateFixture swarm = swarm(fleet, Entries.NONE);
        swarm.apply(locked.overlaidWith(rotate("unlock_key", "1")));
        String key = fleet.swarmOf("a").unlockKey();

        swarm.apply(locked.overlaidWith(rotate("unlock_key", "2")));

        assertThat(fleet.swarmOf("a").unlockKey()).startsWith("SWMKEY-1-").isNotEqualTo(key);
        assertThat(swarm.differences(locked.overlaidWith(rotate("unlock_key", "2"))))
                .isEmpty();
        assertThat(fleet.context.outputs("swarm").toString() + fleet.context.lines())
                .doesNotContain("SWMKEY");
    }

    @Test
    void a_stalled_rotation_names_every_node_that_is_down() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");
        List<Step> steps = swarm(fleet, Entries.NONE).steps(rotate("ca", "2"));
        fleet.engine("b").silence();
        fleet.engine("c").silence();

        assertThatThrownBy(() -> fleet.context.run(steps)).hasMessageContaining("b, c are down. Bring them back");
    }

    private static String digest(Fleet fleet) {
        return Values.textOf(fleet.context.outputs(Cluster.ADDRESS), "ca_digest")
                .orElse("");
    }
}
