package io.skep.swarm.node.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.drain.CheckUpgraded;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order in which the engines of a swarm are upgraded. */
class OutageBatchesTest {

    private static final NodeType TYPE = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);
    private final TestStepGraph graph = new TestStepGraph();
    private final FakePlanContext plan = new FakePlanContext();

    @Test
    void upgrades_workers_one_at_a_time_and_then_managers() {
        planUpgrades("a=manager", "b=manager", "c=manager", "d=worker", "e=worker");

        assertThat(applyRules()).isEmpty();

        assertThat(drainOrder()).containsExactly("d", "e", "a", "b", "c");
        assertThat(graph.isOrdered("node.d:CheckUpgraded", "node.e:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.e:CheckUpgraded", "node.a:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.a:CheckUpgraded", "node.b:DrainForUpgrade"))
                .isTrue();
    }

    @Test
    void upgrades_the_manager_that_initialized_the_swarm_last() {
        planUpgrades("a=manager", "b=manager", "c=manager");
        plan.withObserved(
                Cluster.ADDRESS,
                new Observed.Present(Entries.NONE, Entries.NONE.with("manager", Values.text("host.a"))));

        applyRules();

        assertThat(drainOrder()).containsExactly("b", "c", "a");
    }

    @Test
    void upgrades_canaries_first_in_order_and_the_rest_in_batches() {
        planUpgrades("a=manager", "b=worker", "c=worker", "d=worker", "e=worker", "f=worker");
        setUpgradeSettings(
                Entries.NONE.with("canary", Values.texts(List.of("f", "c"))).with("batch", Values.number(2)));

        applyRules();

        assertThat(drainOrder()).containsExactly("f", "c", "b", "d", "e", "a");
        assertThat(graph.isOrdered("node.f:CheckUpgraded", "node.c:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.c:CheckUpgraded", "node.b:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.b:CheckUpgraded", "node.d:DrainForUpgrade"))
                .isFalse();
        assertThat(graph.isOrdered("node.b:SnapshotServices", "node.d:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.d:SnapshotServices", "node.b:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.c:CheckUpgraded", "node.b:SnapshotServices"))
                .isTrue();
        assertThat(graph.isOrdered("node.b:CheckUpgraded", "node.e:DrainForUpgrade"))
                .isTrue();
        assertThat(graph.isOrdered("node.d:CheckUpgraded", "node.e:DrainForUpgrade"))
                .isTrue();
    }

    @Test
    void a_manager_may_be_the_canary() {
        planUpgrades("a=manager", "b=manager", "c=manager", "d=worker");
        setUpgradeSettings(Entries.NONE.with("canary", Values.texts(List.of("b"))));

        applyRules();

        assertThat(drainOrder()).containsExactly("b", "d", "a", "c");
        assertThat(graph.isOrdered("node.a:CheckUpgraded", "node.c:DrainForUpgrade"))
                .isTrue();
    }

    @Test
    void checks_a_node_from_an_interrupted_run_before_draining_any_other() {
        Address interrupted = Fleet.node("z");
        plan.withDesired(interrupted, Fleet.spec("worker"));
        graph.with(List.of(new CheckUpgraded(interrupted, "")));
        planUpgrades("a=manager", "b=worker");

        applyRules();

        assertThat(graph.isOrdered("node.z:CheckUpgraded", "node.b:DrainForUpgrade"))
                .isTrue();
    }

    @Test
    void an_ambiguous_canary_name_must_be_given_as_an_address() {
        Address web = Address.ofKey("node", "web", "one");
        Address data = Address.ofKey("node", "data", "one");
        planUpgrade(web, "worker");
        planUpgrade(data, "worker");
        setUpgradeSettings(Entries.NONE.with("canary", Values.texts(List.of("one"))));

        assertThat(new TestStepGraph().applyRules(plan, new OutageOrder()))
                .singleElement()
                .satisfies(diagnostic -> {
                    assertThat(diagnostic.summary()).isEqualTo("Ambiguous canary host");
                    assertThat(diagnostic.detail()).contains("host.data[\"one\"] and host.web[\"one\"]");
                });

        setUpgradeSettings(Entries.NONE.with("canary", Values.texts(List.of("host.web[\"one\"]"))));
        assertThat(new TestStepGraph().applyRules(plan, new OutageOrder())).isEmpty();
    }

    @Test
    void upgrades_a_canary_given_by_address_first() {
        planUpgrades("a=manager", "b=worker", "c=worker");
        setUpgradeSettings(Entries.NONE.with("canary", Values.texts(List.of("host.c"))));

        assertThat(applyRules()).isEmpty();
        assertThat(drainOrder()).containsExactly("c", "b", "a");
    }

    @Test
    void rejects_an_unknown_canary() {
        planUpgrades("a=manager");
        setUpgradeSettings(Entries.NONE.with("canary", Values.texts(List.of("zeta"))));

        assertThat(new TestStepGraph().applyRules(plan, new OutageOrder()))
                .singleElement()
                .satisfies(diagnostic -> assertThat(diagnostic.detail()).contains("\"zeta\"", "no host in the swarm"));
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

        assertThat(TYPE.inducedDifferences(Fleet.spec("worker"), engine)).hasSize(drained ? 1 : 0);
        assertThat(TYPE.stepsBeforeDependencyChange(nodeUpdate(Fleet.node("a"), "worker"), engine, plan))
                .hasSize(drained ? 2 : 0);
    }

    private List<Diagnostic> applyRules() {
        return graph.applyRules(plan, new OutageOrder());
    }

    /** Returns the nodes in the order in which they are drained when steps run sequentially. */
    private List<String> drainOrder() {
        return graph.sequentialOrder().stream()
                .filter(id -> id.endsWith(":DrainForUpgrade"))
                .map(id -> id.substring("node.".length(), id.indexOf(':')))
                .toList();
    }

    private void setUpgradeSettings(Entries upgrade) {
        plan.withDesired(Cluster.ADDRESS, Entries.NONE.with("upgrade", upgrade));
    }

    private void planUpgrades(String... members) {
        for (String member : members) {
            planUpgrade(Fleet.node(member), member.split("=", 2)[1]);
        }
    }

    private void planUpgrade(Address node, String role) {
        plan.withDesired(node, Fleet.spec(role))
                .withObserved(node, new Observed.Present(Fleet.spec(role), Entries.NONE))
                .withObserved(node.as("host"), new Observed.Present(Entries.NONE, Entries.NONE))
                .withChange(update(node.as("engine"), versionDifference()));
        List<Step> steps = new ArrayList<>(
                TYPE.stepsBeforeDependencyChange(nodeUpdate(node, role), plan.change(node.as("engine")), plan));
        steps.add(new Install(node.as("engine")));
        steps.addAll(TYPE.updateSteps(nodeUpdate(node, role), plan));
        graph.with(steps);
    }

    private static Change.Update nodeUpdate(Address node, String role) {
        return new Change.Update(node, Fleet.spec(role), Fleet.spec(role), List.of());
    }

    private static Change.Update update(Address address, Difference difference) {
        return new Change.Update(address, Entries.NONE, Entries.NONE, List.of(difference));
    }

    private static Difference versionDifference() {
        return new Difference("version", Values.text("26.1.5"), Values.text("28.5"), false);
    }

    /** A stand-in for a step from another module. The rules use only its address. */
    private record Install(Address address) implements Step {

        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RestartsEngine(address.host()));
        }

        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Install";
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }
}
