package io.skep.swarm.node.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.LossesLast;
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
import io.skep.swarm.node.outage.OutageOrder;
import io.skep.swarm.service.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each guarantee is broken by a graph without its rule, and kept by the same graph with it. */
class GraphCheckTest {

    private static final NodeType NODE = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);
    private static final Address OLD = Address.of("service", "old");
    private static final Address NEW = Address.of("service", "new");

    private final TestStepGraph graph = new TestStepGraph();
    private final FakePlanContext plan = new FakePlanContext();

    @Test
    void workers_that_are_replaced_together_exceed_the_batch() {
        existing("m", "manager");
        List.of("a", "b").forEach(name -> replaced(name, "worker"));

        assertThat(check()).containsExactly("2 of the nodes a, b could be down together, but upgrade.batch is 1.");
        assertThat(check(new OutageOrder())).isEmpty();
    }

    @Test
    void only_the_nodes_that_can_be_down_together_count() {
        plan.withDesired(Cluster.ADDRESS, Entries.NONE.with("upgrade", Entries.NONE.with("batch", Values.number(2))));
        List.of("a", "b", "c", "d").forEach(name -> replaced(name, "worker"));
        graph.withEdge("node.a:ApplyNodeSettings", "node.c:DrainNode")
                .withEdge("node.a:ApplyNodeSettings", "node.d:DrainNode");
        assertThat(check()).singleElement().asString().startsWith("3 of the nodes");

        // Taking a as the predecessor of c would leave none for d.
        graph.withEdge("node.b:ApplyNodeSettings", "node.c:DrainNode");
        assertThat(check()).isEmpty();
    }

    @Test
    void managers_may_not_change_together_whatever_the_batch() {
        plan.withDesired(Cluster.ADDRESS, Entries.NONE.with("upgrade", Entries.NONE.with("batch", Values.number(5))));
        existing("c", "manager");
        List.of("a", "b").forEach(name -> replaced(name, "manager"));

        assertThat(check()).containsExactly("The managers a and b could change at once.");
        assertThat(check(new OutageOrder())).isEmpty();
    }

    @Test
    void the_only_manager_may_not_leave_before_its_successor_has_joined() {
        existing("a", "manager");
        graph.with(NODE.deleteSteps(new Change.Delete(Fleet.node("a"), Fleet.spec("manager"), "gone"), plan))
                .with(NODE.createSteps(new Change.Create(Fleet.node("b"), Fleet.spec("manager"), false), plan))
                .withEdge("node.a:RemoveNode", "node.b:JoinNode");

        assertThat(check()).containsExactly("The other managers would have no quorum once a is demoted.");
    }

    @Test
    void a_loss_must_wait_for_what_is_built() {
        renamedService();

        assertThat(check())
                .containsExactly("\"Remove service old\" could run before \"Create service new\" has succeeded.");
        assertThat(check(new LossesLast())).isEmpty();
    }

    @Test
    void a_loss_may_go_first_if_its_successor_waits_for_it() {
        renamedService();
        graph.withEdge("service.old:RemoveService", "service.new:CreateService");

        assertThat(check()).isEmpty();
    }

    @Test
    void nodes_that_each_wait_for_the_other_are_refused_by_the_order_itself() {
        existing("m", "manager");
        List.of("a", "b").forEach(name -> replaced(name, "worker"));
        graph.withEdge("node.a:RemoveNode", "node.b:JoinNode").withEdge("node.b:RemoveNode", "node.a:JoinNode");

        assertThat(graph.applyRules(plan, new OutageOrder()))
                .extracting(Diagnostic::summary)
                .containsExactly("Several nodes would be out of service at once");
    }

    @Test
    void a_turn_that_another_needs_goes_ahead_of_all_that_lie_between() {
        existing("m", "manager");
        List.of("a", "b", "c").forEach(name -> replaced(name, "worker"));
        graph.withEdge("node.c:DrainNode", "node.a:JoinNode").withEdge("node.b:DrainNode", "node.c:JoinNode");

        assertThat(check(new OutageOrder())).isEmpty();
        assertThat(graph.sequentialOrder())
                .filteredOn(id -> id.endsWith(":DrainNode"))
                .containsExactly("node.b:DrainNode", "node.c:DrainNode", "node.a:DrainNode");
    }

    private List<String> check(OrderRule... rules) {
        OrderRule[] all =
                Stream.concat(Stream.of(rules), Stream.of(new GraphCheck())).toArray(OrderRule[]::new);
        return graph.applyRules(plan, all).stream().map(Diagnostic::detail).toList();
    }

    private void existing(String name, String role) {
        Observed.Present present = new Observed.Present(Fleet.spec(role), Entries.NONE);
        Address node = Fleet.node(name);
        plan.withDesired(node, Fleet.spec(role)).withObserved(node, present).withObserved(node.host(), present);
    }

    private void replaced(String name, String role) {
        existing(name, role);
        Address node = Fleet.node(name);
        plan.withChange(new Change.Replace(
                node, Fleet.spec(role), Fleet.spec(role), List.of(), false, Change.Cause.DIFFERENCES));
        List<Step> steps =
                new ArrayList<>(NODE.deleteSteps(new Change.Delete(node, Fleet.spec(role), "replaced"), plan));
        steps.addAll(NODE.createSteps(new Change.Create(node, Fleet.spec(role), false), plan));
        graph.with(steps);
    }

    private void renamedService() {
        Change.Delete removal = new Change.Delete(OLD, Entries.NONE, "gone");
        Change.Create creation = new Change.Create(NEW, Entries.NONE, false);
        plan.withChange(removal).withChange(creation);
        graph.with(new ServiceType().deleteSteps(removal, plan)).with(new ServiceType().createSteps(creation, plan));
    }
}
