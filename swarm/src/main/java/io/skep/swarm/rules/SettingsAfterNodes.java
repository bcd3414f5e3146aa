package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.UpdateSwarm;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.rules.Ordering.Stretch;
import java.util.List;
import java.util.Set;

/**
 * The swarm's own settings change once the nodes that were away are back: a new root certificate waits for every node, and a locked manager needs the
 * key that there was. Nodes that come meet the new settings, but for those that the majority needs before that. Asked after the rules about managers,
 * whose order it never contradicts.
 */
public final class SettingsAfterNodes implements OrderRule {

    @Override
    public String name() {
        return "SettingsBetweenNodes";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        graph.steps(Cluster.ADDRESS).stream()
                .filter(step -> step.step() instanceof UpdateSwarm)
                .forEach(update -> place(graph, planned, update));
        return List.of();
    }

    private static void place(StepGraph graph, PlanContext planned, Node update) {
        Set<Address> returning = Ordering.having(graph, CheckUpgraded.class);
        returning.addAll(Ordering.having(graph, UnlockNode.class));
        returning.forEach(node -> Ordering.order(graph, graph.steps(node).getLast(), update));
        // Also where the plan leaves its node out: a manager must not go down while autolock is turned on.
        planned.wanted("node").stream()
                .filter(node -> !returning.contains(node) && Ordering.startsAgain(graph, planned, node.as("host")))
                .forEach(
                        node -> Ordering.order(graph, graph.steps(node.as("host")).getLast(), update));
        Set<Address> managers = Ordering.coming(graph);
        Ordering.additions(graph, managers::contains).stream()
                .filter(early -> graph.comesAfter(update, early.first()))
                .forEach(early -> Ordering.order(graph, early.last(), update));
        graph.allAfter(
                Ordering.additions(graph, node -> !returning.contains(node)).stream()
                        .map(Stretch::first)
                        .toList(),
                update);
    }
}
