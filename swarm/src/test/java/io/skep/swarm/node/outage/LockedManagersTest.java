package io.skep.swarm.node.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.SwarmOfNodes;
import io.skep.swarm.cluster.rules.TokensAfterJoins;
import io.skep.swarm.fake.TestStepGraph;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.RemoveNode;
import io.skep.swarm.node.membership.RotateJoinTokens;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the step order for autolocked swarms, token rotation and changed manager addresses. */
class LockedManagersTest {

    private static final Entries MANAGER = Fleet.spec("manager");

    /** A stand-in for an engine change that restarts the engine. */
    record Restart(Address address) implements Step {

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
            return "Restart";
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE;
        }
    }

    @Test
    void unlocks_a_restarted_manager_before_the_next_engine_restarts() {
        FakePlanContext plan = new FakePlanContext();
        TestStepGraph graph = new TestStepGraph();
        for (String name : List.of("a", "b", "c")) {
            Address engine = Address.of("engine", name);
            plan.withDesired(Fleet.node(name), MANAGER)
                    .withObserved(Fleet.node(name), new Observed.Present(MANAGER, Entries.NONE))
                    .withObserved(engine.host(), new Observed.Present(Entries.NONE, Entries.NONE))
                    .withChange(new Change.Update(engine, Entries.NONE, Entries.NONE, List.of()));
            graph.with(List.of(new Restart(engine), new UnlockNode(Fleet.node(name))));
        }
        graph.applyRules(plan, new OutageOrder());

        assertThat(graph.isOrdered("node.a:UnlockNode", "engine.b:Restart")).isTrue();
        assertThat(graph.isOrdered("node.b:UnlockNode", "engine.c:Restart")).isTrue();
    }

    @Test
    void a_locked_manager_does_not_count_toward_quorum_and_unlocking_precedes_demotion() {
        Observed.Present locked = new Observed.Present(MANAGER.with("locked", Values.bool(true)), Entries.NONE);
        FakePlanContext plan = new FakePlanContext()
                .withObserved(Fleet.node("a"), locked)
                .withObserved(Address.of("host", "a"), new Observed.Present(Entries.NONE, Entries.NONE));
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new UnlockNode(Fleet.node("b"))))
                .with(List.of(
                        new DemoteNode(Fleet.node("a"), DemoteNode.SWARM_STAYS), new RemoveNode(Fleet.node("a"))));
        graph.applyRules(plan, new OutageOrder());

        assertThat(NodeStanding.of(plan, Fleet.node("a")).canServe()).isFalse();
        assertThat(graph.isOrdered("node.b:UnlockNode", "node.a:DemoteNode")).isTrue();
    }

    @Test
    void rotates_tokens_after_all_joins() {
        TestStepGraph graph = new TestStepGraph()
                .with(List.of(new JoinNode(Fleet.node("b"), MANAGER)))
                .with(List.of(new JoinNode(Fleet.node("c"), MANAGER), new RotateJoinTokens(Fleet.node("c"))));
        graph.applyRules(new FakePlanContext(), new TokensAfterJoins());

        assertThat(graph.isOrdered("node.b:JoinNode", "node.c:RotateJoinTokens"))
                .isTrue();
    }

    @Test
    void only_managers_get_the_locked_attribute_even_when_autolock_is_false() {
        assertThat(hasLockedAttribute(true, "manager")).isTrue();
        assertThat(hasLockedAttribute(true, "worker")).isFalse();
        assertThat(hasLockedAttribute(false, "manager")).isTrue();
    }

    private static boolean hasLockedAttribute(boolean autolock, String role) {
        TreeMap<Address, Resource> resources = new TreeMap<>();
        Resource node = NodeType.resource(Address.of("host", "a"), Fleet.spec(role), "");
        resources.put(node.address(), node);
        Entries swarm = Entries.NONE.with("autolock", Values.bool(autolock));
        resources.put(Cluster.ADDRESS, new Resource(Cluster.ADDRESS, swarm, new TreeSet<>(), ""));
        SwarmOfNodes.addTo(resources);
        return Objects.requireNonNull(resources.get(node.address()))
                .spec()
                .entries()
                .containsKey("locked");
    }
}
