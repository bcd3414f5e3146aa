package io.skep.swarm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.ResourceUpdateFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.settings.SwarmSetting;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests that every mutable swarm setting can be set, changed and removed, with no difference remaining after each step.
 */
class SwarmSettingsLifecycleTest {

    private static final Value.Source KEY_SOURCE = new Value.Source("var.key", Entries.NONE);

    /**
     * A setting with two values, its JSON pointer in the engine's swarm spec, and the JSON expected there for each
     * value and after removal.
     */
    record Case(
            String name,
            Value first,
            Value second,
            String pointer,
            String firstJson,
            String secondJson,
            String defaultJson) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Case> cases() {
        return List.of(
                number("task_history_limit", 3, 0, "/Orchestration/TaskHistoryRetentionLimit", 5),
                number("snapshot_interval", 500, 600, "/Raft/SnapshotInterval", 10_000),
                number("max_snapshots", 2, 0, "/Raft/KeepOldSnapshots", 0),
                number("log_entries_for_slow_followers", 100, 200, "/Raft/LogEntriesForSlowFollowers", 500),
                number("heartbeat_tick", 2, 3, "/Raft/HeartbeatTick", 1),
                number("election_tick", 20, 30, "/Raft/ElectionTick", 10),
                new Case(
                        "dispatcher_heartbeat",
                        Values.text("7s"),
                        Values.text("1m10s"),
                        "/Dispatcher/HeartbeatPeriod",
                        "7000000000",
                        "70000000000",
                        "5000000000"),
                new Case(
                        "cert_expiry",
                        Values.text("720h"),
                        Values.text("1h"),
                        "/CAConfig/NodeCertExpiry",
                        "2592000000000000",
                        "3600000000000",
                        "7776000000000000"),
                new Case(
                        "autolock",
                        Values.bool(true),
                        Values.bool(false),
                        "/EncryptionConfig/AutoLockManagers",
                        "true",
                        "false",
                        "false"),
                new Case(
                        "labels",
                        Values.textEntries(Map.of("team", "blue")),
                        Values.textEntries(Map.of("team", "green")),
                        "/Labels/team",
                        "\"blue\"",
                        "\"green\"",
                        ""),
                new Case(
                        "external_ca",
                        new Items(List.of(externalCa("https://a"))),
                        new Items(List.of(externalCa("https://a"), externalCa("https://b"))),
                        "/CAConfig/ExternalCAs",
                        "[{\"Protocol\":\"cfssl\",\"URL\":\"https://a\"}]",
                        "[{\"Protocol\":\"cfssl\",\"URL\":\"https://a\"},{\"Protocol\":\"cfssl\",\"URL\":\"https://b\"}]",
                        ""),
                new Case(
                        "rotate",
                        block("join_tokens", "1"),
                        block("join_tokens", "2"),
                        "/Labels/io.skep.rotated.join_tokens",
                        "\"1\"",
                        "\"2\"",
                        ""));
    }

    @Test
    void an_external_ca_keeps_unknown_fields_and_loses_deleted_ones() {
        ObjectNode document = EngineJson.object();
        ObjectNode existing = document.withArray("/CAConfig/ExternalCAs").addObject();
        existing.put("URL", "https://a").put("Future", 1).put("CACert", "old");

        SwarmCa.write(
                document, SwarmSpec.of(Entries.NONE.with("external_ca", new Items(List.of(externalCa("https://a"))))));

        assertThat(document.at("/CAConfig/ExternalCAs/0").propertyNames())
                .containsExactlyInAnyOrder("Protocol", "URL", "Future");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_setting_converges_when_it_is_set_changed_and_removed(Case each) throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        ResourceUpdateFixture swarm =
                new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, Entries.NONE);

        applyAndVerify(fleet, swarm, Entries.NONE.with(each.name(), each.first()), each, each.firstJson());
        applyAndVerify(fleet, swarm, Entries.NONE.with(each.name(), each.second()), each, each.secondJson());
        applyAndVerify(fleet, swarm, Entries.NONE, each, each.defaultJson());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_swarm_is_initialized_with_the_configured_setting(Case each) throws Exception {
        Fleet fleet = new Fleet("a");
        Entries spec = Entries.NONE.with(each.name(), each.first());
        fleet.context.run(List.of(new InitSwarm(Cluster.ADDRESS, Address.of("host", "a"), spec, Entries.NONE)));

        assertThat(jsonAt(fleet, each.pointer())).isEqualTo(each.firstJson());
        assertThat(new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, spec).differences(spec))
                .isEmpty();
    }

    @Test
    void every_setting_has_a_test_case() {
        TreeSet<String> covered = new TreeSet<>();
        cases().forEach(each -> covered.add(each.name()));
        assertThat(covered)
                .containsAll(SwarmSetting.ALL.stream().map(SwarmSetting::name).toList());
    }

    @Test
    void a_custom_root_certificate_reaches_every_node_and_updates_the_stored_digest() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        ResourceUpdateFixture swarm =
                new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, Entries.NONE);
        Entries customCa = Entries.NONE.with("ca", caBlock("ours", "secret-key-one"));

        swarm.apply(customCa);

        assertThat(digest(fleet)).isEqualTo(Cluster.digest("ours\n"));
        assertThat(swarm.differences(customCa)).isEmpty();
        fleet.context.run(fleet.joinSteps(Fleet.node("b"), "worker"));
        Entries newKey = Entries.NONE.with("ca", caBlock("ours", "secret-key-two"));
        assertThat(swarm.differences(newKey))
                .singleElement()
                .satisfies(each -> assertThat(each.path()).isEqualTo("ca.key"));
        assertThat(swarm.differences(newKey).toString()).doesNotContain("secret-key");
        swarm.apply(newKey);
        swarm.apply(Entries.NONE);
        assertThat(digest(fleet)).isNotEqualTo(Cluster.digest("ours\n"));
        assertThat(swarm.differences(Entries.NONE)).isEmpty();
        assertThat(fleet.context.lines().toString()).doesNotContain("secret-key");
    }

    @Test
    void rotate_after_join_causes_no_swarm_update() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        ResourceUpdateFixture swarm =
                new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, Entries.NONE);
        Entries spec = Entries.NONE.with("rotate_after_join", Values.bool(true));
        assertThat(new ResourceUpdateFixture(fleet.context, fleet.swarm, Cluster.ADDRESS, spec).differences(spec))
                .isEmpty();
        assertThat(swarm.differences(Entries.NONE)).isEmpty();
    }

    private static void applyAndVerify(
            Fleet fleet, ResourceUpdateFixture swarm, Entries spec, Case each, String expectedJson) throws Exception {
        if (!jsonAt(fleet, each.pointer()).equals(expectedJson)) {
            assertThat(swarm.differences(spec)).isNotEmpty();
        }
        swarm.apply(spec);
        assertThat(jsonAt(fleet, each.pointer())).isEqualTo(expectedJson);
        assertThat(swarm.differences(spec)).isEmpty();
    }

    private static String jsonAt(Fleet fleet, String pointer) {
        JsonNode node = fleet.swarmOf("a").spec().at(pointer);
        return node.isMissingNode() ? "" : EngineJson.write(node);
    }

    private static String digest(Fleet fleet) {
        return Values.textOf(fleet.context.outputs(Cluster.ADDRESS), "ca_digest")
                .orElse("");
    }

    private static Case number(String name, long first, long second, String pointer, long defaultValue) {
        return new Case(
                name,
                Values.number(first),
                Values.number(second),
                pointer,
                Long.toString(first),
                Long.toString(second),
                Long.toString(defaultValue));
    }

    private static Entries block(String name, String text) {
        return Entries.NONE.with(name, Values.text(text));
    }

    private static Entries externalCa(String url) {
        return block("url", url).with("protocol", Values.text("cfssl"));
    }

    private static Entries caBlock(String certificate, String key) {
        return block("certificate", certificate).with("key", new Value.Secret(Values.text(key), KEY_SOURCE));
    }
}
