package io.skep.swarm.node.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.cluster.rules.SettingsAfterNodes;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.node.NodeType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the step order for engine outages other than upgrades: configuration changes, host restarts, and plans that
 * exclude the affected nodes.
 */
class OutageTest {

    private static final NodeType TYPE = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);
    private static final Difference LOGS =
            new Difference("log_opts[\"max-size\"]", Values.text("1m"), Values.text("5m"), false);
    private static final Difference MEMORY =
            new Difference("access[\"memory\"]", Values.text("1g"), Values.text("2g"), false);
    private static final Entries RUNNING_HOST = Entries.NONE.with("restarted_by", Values.texts(List.of("memory")));

    private final TestStepGraph graph = new TestStepGraph();
    private final FakePlanContext plan = new FakePlanContext();

    @Test
    void batches_worker_engines_even_if_their_nodes_are_not_in_the_plan() {
        plan.withDesired(Cluster.ADDRESS, Entries.NONE.with("upgrade", Entries.NONE.with("batch", Values.number(2))));
        for (String name : List.of("a", "b", "c")) {
            addExistingNode(name, "worker");
            plan.withChange(new Change.Update(engine(name), Entries.NONE, Entries.NONE, List.of(LOGS)));
            graph.with(List.of(new Configure(engine(name))));
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("engine.a:Configure", "engine.b:Configure")).isFalse();
        assertThat(graph.isOrdered("engine.a:Configure", "engine.c:Configure")).isTrue();
        assertThat(graph.isOrdered("engine.b:Configure", "engine.c:Configure")).isTrue();
    }

    @Test
    void drains_and_restarts_manager_hosts_one_at_a_time() {
        for (String name : List.of("a", "b", "c")) {
            addExistingNode(name, "manager");
            Change.Update host = new Change.Update(host(name), RUNNING_HOST, Entries.NONE, List.of(MEMORY));
            plan.withChange(host);
            Change.Update node = update(name);
            assertThat(TYPE.inducedDifferences(Fleet.spec("manager"), host)).hasSize(1);
            List<Step> steps = new ArrayList<>(TYPE.stepsBeforeDependencyChange(node, host, plan));
            steps.addAll(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
            steps.addAll(TYPE.updateSteps(node, plan));
            graph.with(steps);
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("node.a:DrainForUpgrade", "host.a:CreateHost"))
                .isTrue();
        assertThat(graph.isOrdered("node.a:CheckUpgraded", "node.b:SnapshotServices"))
                .isTrue();
        assertThat(graph.isOrdered("node.b:CheckUpgraded", "node.c:SnapshotServices"))
                .isTrue();
    }

    @Test
    void refuses_to_restart_several_manager_hosts_without_their_nodes() {
        for (String name : List.of("a", "b", "c")) {
            addExistingNode(name, "manager");
            plan.withChange(new Change.Update(host(name), Entries.NONE, Entries.NONE, List.of(MEMORY)));
            graph.with(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).singleElement().satisfies(diagnostic -> {
            assertThat(diagnostic.detail()).contains("host.a, host.b, host.c");
            assertThat(diagnostic.hint().orElseThrow()).endsWith("-target='node.a' -target='node.b' -target='node.c'");
        });
    }

    @Test
    void hosts_that_were_already_down_are_not_serialized() {
        Difference down = new Difference("ready", Values.bool(false), Values.bool(true), false);
        for (String name : List.of("a", "b", "c")) {
            addExistingNode(name, "manager");
            plan.withChange(new Change.Update(
                    host(name), RUNNING_HOST.with("ready", Values.bool(false)), Entries.NONE, List.of(down, MEMORY)));
            graph.with(List.of(new CreateHost(host(name)), new ReachHost(host(name))));
        }

        assertThat(graph.applyRules(plan, new OutageOrder())).isEmpty();

        assertThat(graph.isOrdered("host.a:ReachHost", "host.b:CreateHost")).isFalse();
    }

    @Test
    void updates_swarm_settings_after_returning_nodes_and_before_joining_nodes() {
        addExistingNode("a", "manager");
        Change.Update engine = new Change.Update(engine("a"), Entries.NONE, Entries.NONE, List.of(LOGS));
        Change.Update swarm = new Change.Update(Cluster.ADDRESS, Entries.NONE, Entries.NONE, List.of());
        plan.withChange(engine).withChange(swarm);
        graph.with(TYPE.updateSteps(update("a"), plan))
                .with(TYPE.createSteps(new Change.Create(Fleet.node("b"), Fleet.spec("worker"), false), plan))
                .with(new SwarmType().updateSteps(swarm, plan));

        graph.applyRules(plan, new SettingsAfterNodes());

        assertThat(TYPE.waitsFor(engine)).isTrue();
        assertThat(TYPE.waitsFor(swarm)).isFalse();
        assertThat(graph.isOrdered("node.a:CheckUpgraded", "swarm.cluster:UpdateSwarm"))
                .isTrue();
        assertThat(graph.isOrdered("swarm.cluster:UpdateSwarm", "node.b:JoinNode"))
                .isTrue();
    }

    private void addExistingNode(String name, String role) {
        Observed.Present present = new Observed.Present(Fleet.spec(role), Entries.NONE);
        plan.withDesired(Fleet.node(name), Fleet.spec(role))
                .withObserved(Fleet.node(name), present)
                .withObserved(host(name), present);
    }

    private static Change.Update update(String name) {
        return new Change.Update(Fleet.node(name), Fleet.spec("manager"), Fleet.spec("manager"), List.of());
    }

    private static Address engine(String name) {
        return Address.of("engine", name);
    }

    private static Address host(String name) {
        return Address.of("host", name);
    }

    /** A stand-in for steps from other modules. The rules use only their address and effects. */
    private interface ExternalStep extends Step {
        @Override
        default Address target() {
            return address();
        }

        @Override
        default String title() {
            return "Elsewhere";
        }

        @Override
        default Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }

    private record Configure(Address address) implements ExternalStep {

        @Override
        public List<Effect> effects(PlanContext context) {
            return List.of(new Effect.RestartsEngine(address.host()));
        }
    }

    private record CreateHost(Address address) implements ExternalStep {

        @Override
        public List<Effect> effects(PlanContext context) {
            boolean wasDown = context.differences(address).stream()
                    .anyMatch(difference -> difference.path().equals("ready"));
            return List.of(wasDown ? new Effect.StartsMachine(address) : new Effect.RestartsMachine(address));
        }
    }

    private record ReachHost(Address address) implements ExternalStep, Step.Harmless {}
}
