package io.skep.swarm.rules;

import io.skep.plans.plan.OrderRule;
import io.skep.plans.plan.StepGraph;
import io.skep.plans.plan.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Planned;
import io.skep.plans.text.Diagnostic;
import io.skep.swarm.cluster.Cluster;
import io.skep.swarm.cluster.UpdateSwarm;
import io.skep.swarm.node.CheckUpgraded;
import io.skep.swarm.node.UnlockNode;
import io.skep.swarm.rules.Orders.Stretch;
import java.util.List;
import java.util.Set;

/**
 * The swarm's own settings change once the nodes that were away are back: a new root certificate waits for every node, and a locked manager needs the
 * key that there was. Nodes that come meet the new settings, but for those that the majority needs before that. Asked after the rules about managers,
 * whose order it never contradicts.
 */
public final class SettingsBetweenNodes implements OrderRule {

    @Override
    public String name() {
        return "SettingsBetweenNodes";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, Planned planned) {
        graph.steps(Cluster.ADDRESS).stream()
                .filter(step -> step.step() instanceof UpdateSwarm)
                .forEach(update -> place(graph, planned, update));
        return List.of();
    }

    private static void place(StepGraph graph, Planned planned, Node update) {
        Set<Address> returning = Orders.having(graph, CheckUpgraded.class);
        returning.addAll(Orders.having(graph, UnlockNode.class));
        returning.forEach(node -> Orders.order(graph, graph.steps(node).getLast(), update));
        // Also where the plan leaves its node out: a manager must not go down while autolock is turned on.
        planned.wanted("node").stream()
                .filter(node -> !returning.contains(node) && Orders.startsAgain(graph, planned, node.as("host")))
                .forEach(
                        node -> Orders.order(graph, graph.steps(node.as("host")).getLast(), update));
        Set<Address> managers = Orders.coming(graph);
        Orders.additions(graph, managers::contains).stream()
                .filter(early -> graph.comesAfter(update, early.first()))
                .forEach(early -> Orders.order(graph, early.last(), update));
        graph.allAfter(
                Orders.additions(graph, node -> !returning.contains(node)).stream()
                        .map(Stretch::first)
                        .toList(),
                update);
    }
}
