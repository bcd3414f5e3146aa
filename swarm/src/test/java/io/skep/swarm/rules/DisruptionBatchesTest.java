package io.skep.swarm.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.drain.CheckUpgraded;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order in which the engines of a swarm are upgraded. */
class DisruptionBatchesTest {

    private static final NodeType TYPE = new NodeType(_ -> List.of());
    private final HandGraph graph = new HandGraph();
    private final FakePlanContext planned = new FakePlanContext();

    @Test
    void upgrades_workers_one_at_a_time_and_then_managers() {
        upgrades("a=manager", "b=manager", "c=manager", "d=worker", "e=worker");

        assertThat(ruled()).isEmpty();

        assertThat(turns()).containsExactly("d", "e", "a", "b", "c");
        assertThat(graph.ordered("node.d:CheckUpgraded", "node.e:MakeWay")).isTrue();
        assertThat(graph.ordered("node.e:CheckUpgraded", "node.a:MakeWay")).isTrue();
        assertThat(graph.ordered("node.a:CheckUpgraded", "node.b:MakeWay")).isTrue();
    }

    @Test
    void upgrades_the_manager_that_initialized_the_swarm_last() {
        upgrades("a=manager", "b=manager", "c=manager");
        planned.saw(
                Cluster.ADDRESS, new Observed.Present(Entries.NONE, Entries.NONE.with("manager", Values.text("host.a"))));

        ruled();

        assertThat(turns()).containsExactly("b", "c", "a");
    }

    @Test
    void upgrades_canaries_first_in_order_and_the_rest_in_batches() {
        upgrades("a=manager", "b=worker", "c=worker", "d=worker", "e=worker", "f=worker");
        asks(Entries.NONE.with("canary", Values.texts(List.of("f", "c"))).with("batch", Values.number(2)));

        ruled();

        assertThat(turns()).containsExactly("f", "c", "b", "d", "e", "a");
        assertThat(graph.ordered("node.f:CheckUpgraded", "node.c:MakeWay")).isTrue();
        assertThat(graph.ordered("node.c:CheckUpgraded", "node.b:MakeWay")).isTrue();
        assertThat(graph.ordered("node.b:CheckUpgraded", "node.d:MakeWay")).isFalse();
        assertThat(graph.ordered("node.b:NoteServices", "node.d:MakeWay")).isTrue();
        assertThat(graph.ordered("node.d:NoteServices", "node.b:MakeWay")).isTrue();
        assertThat(graph.ordered("node.c:CheckUpgraded", "node.b:NoteServices")).isTrue();
        assertThat(graph.ordered("node.b:CheckUpgraded", "node.e:MakeWay")).isTrue();
        assertThat(graph.ordered("node.d:CheckUpgraded", "node.e:MakeWay")).isTrue();
    }

    @Test
    void a_manager_may_be_the_canary() {
        upgrades("a=manager", "b=manager", "c=manager", "d=worker");
        asks(Entries.NONE.with("canary", Values.texts(List.of("b"))));

        ruled();

        assertThat(turns()).containsExactly("b", "d", "a", "c");
        assertThat(graph.ordered("node.a:CheckUpgraded", "node.c:MakeWay")).isTrue();
    }

    @Test
    void checks_a_node_from_an_interrupted_run_before_draining_any_other() {
        Address left = Fleet.node("z");
        planned.wants(left, Fleet.spec("worker"));
        graph.with(List.of(new CheckUpgraded(left, "")));
        upgrades("a=manager", "b=worker");

        ruled();

        assertThat(graph.ordered("node.z:CheckUpgraded", "node.b:MakeWay")).isTrue();
    }

    @Test
    void an_ambiguous_canary_name_must_be_given_as_an_address() {
        Address web = Address.each("node", "web", "one");
        Address data = Address.each("node", "data", "one");
        upgrade(web, "worker");
        upgrade(data, "worker");
        asks(Entries.NONE.with("canary", Values.texts(List.of("one"))));

        assertThat(new HandGraph().ruledBy(planned, new DisruptionBatches()))
                .singleElement()
                .satisfies(said -> {
                    assertThat(said.summary()).isEqualTo("More than one canary of this name");
                    assertThat(said.detail()).contains("host.data[\"one\"] and host.web[\"one\"]");
                });

        asks(Entries.NONE.with("canary", Values.texts(List.of("host.web[\"one\"]"))));
        assertThat(new HandGraph().ruledBy(planned, new DisruptionBatches())).isEmpty();
    }

    @Test
    void upgrades_a_canary_given_by_address_first() {
        upgrades("a=manager", "b=worker", "c=worker");
        asks(Entries.NONE.with("canary", Values.texts(List.of("host.c"))));

        assertThat(ruled()).isEmpty();
        assertThat(turns()).containsExactly("c", "b", "a");
    }

    @Test
    void rejects_an_unknown_canary() {
        upgrades("a=manager");
        asks(Entries.NONE.with("canary", Values.texts(List.of("zeta"))));

        assertThat(new HandGraph().ruledBy(planned, new DisruptionBatches()))
                .singleElement()
                .satisfies(said -> assertThat(said.detail()).contains("\"zeta\"", "no host of the swarm"));
    }

    @ParameterizedTest
    @CsvSource({
        "28.5.2, 29.0, true, 1",
        "5:29.1-1, 28.5, true, 1",
        "28.5.2, 29.0, false, 0",
        "26.1, 28.5, true, 0",
        "'', 29, true, 0"
    })
    void warns_about_encrypted_networks_that_the_upgrade_disrupts(
            String before, String after, boolean encrypted, int warnings) {
        planned.wants(Address.of("network", "front"), Entries.NONE.with("encrypted", Values.bool(encrypted)))
                .wants(Fleet.node("a"), Fleet.spec("worker"))
                .changes(new Change.Update(
                        Address.of("engine", "a"),
                        Entries.NONE.with("version", Values.text(before)),
                        Entries.NONE.with("version", Values.text(after)),
                        List.of(version())));

        assertThat(graph.ruledBy(planned, new EncryptedOverlayCompatibility()))
                .hasSize(warnings)
                .allSatisfy(said -> assertThat(said.detail()).contains("network.front", "Docker Engine 29", "a is"));
    }

    @ParameterizedTest
    @CsvSource({
        "version, true",
        "log_opts[\"max-size\"], true",
        "tls.certificate, true",
        "options[\"mtu\"], true",
        "options[\"debug\"], false",
        "labels[\"x\"], false",
        "registry_mirrors, false",
        "preload, false"
    })
    void drains_a_node_only_for_changes_that_restart_its_engine(String path, boolean drained) {
        Change engine =
                update(Address.of("engine", "a"), new Difference(path, Values.text("1"), Values.text("2"), false));

        assertThat(TYPE.following(Fleet.spec("worker"), engine)).hasSize(drained ? 1 : 0);
        assertThat(TYPE.before(nodeUpdate(Fleet.node("a"), "worker"), engine, planned))
                .hasSize(drained ? 2 : 0);
    }

    private List<Diagnostic> ruled() {
        return graph.ruledBy(planned, new KeepQuorum(), new DisruptionBatches(), new OneManagerEngineAtATime()).stream()
                .filter(each -> !each.summary().startsWith("An even number")
                        && !each.summary().startsWith("The only manager"))
                .toList();
    }

    /** Returns the nodes in the order in which they are drained when steps run sequentially. */
    private List<String> turns() {
        return graph.oneByOne().stream()
                .filter(id -> id.endsWith(":MakeWay"))
                .map(id -> id.substring("node.".length(), id.indexOf(':')))
                .toList();
    }

    private void asks(Entries upgrade) {
        planned.wants(Cluster.ADDRESS, Entries.NONE.with("upgrade", upgrade));
    }

    private void upgrades(String... members) {
        for (String member : members) {
            upgrade(Fleet.node(member), member.split("=", 2)[1]);
        }
    }

    private void upgrade(Address node, String role) {
        planned.wants(node, Fleet.spec(role))
                .saw(node, new Observed.Present(Fleet.spec(role), Entries.NONE))
                .saw(node.as("host"), new Observed.Present(Entries.NONE, Entries.NONE))
                .changes(update(node.as("engine"), version()));
        List<Step> steps =
                new ArrayList<>(TYPE.before(nodeUpdate(node, role), planned.change(node.as("engine")), planned));
        steps.add(new Install(node.as("engine")));
        steps.addAll(TYPE.steps(nodeUpdate(node, role), planned));
        graph.with(steps);
    }

    private static Change.Update nodeUpdate(Address node, String role) {
        return new Change.Update(node, Fleet.spec(role), Fleet.spec(role), List.of());
    }

    private static Change.Update update(Address address, Difference difference) {
        return new Change.Update(address, Entries.NONE, Entries.NONE, List.of(difference));
    }

    private static Difference version() {
        return new Difference("version", Values.text("26.1.5"), Values.text("28.5"), false);
    }

    /** A stand-in for a step from another module. The rules use only its address. */
    private record Install(Address address) implements Step {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Install";
        }

        @Override
        public Entries run(ApplyContext world) {
            return Entries.NONE;
        }
    }
}
