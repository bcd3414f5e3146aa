package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.cluster.UpdateSwarm;
import io.skep.swarm.service.rules.Ordering;
import io.skep.swarm.service.rules.Ordering.StepRange;
import java.util.List;
import java.util.Set;

/**
 * Updates the swarm's settings only after the nodes that the plan restarts or unlocks are back in service. Two updates
 * depend on this: a root CA rotation waits for every node, and a new unlock key would not open a manager that is still
 * locked.
 *
 * <p>New nodes join after the update. The exception is a new manager that the quorum needs earlier.
 */
public final class SettingsAfterNodes implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        Ordering.stepsOf(graph, UpdateSwarm.class).forEach(update -> orderUpdate(graph, context, update));
        return List.of();
    }

    private static void orderUpdate(StepGraph graph, PlanContext context, Node update) {
        Set<Address> returning = Ordering.nodesWith(graph, Effect.ReturnsNode.class);
        returning.removeAll(Ordering.leavingNodes(graph));
        returning.removeIf(node ->
                context.change(node) instanceof Change.Create && !(context.observed(node) instanceof Observed.Present));
        returning.addAll(Ordering.nodesWith(graph, Effect.UnlocksNode.class));
        returning.forEach(node -> graph.prefer(update, graph.steps(node).getLast()));
        // Wait for reboots even if the plan excludes the node, because a manager must not go down while autolock is
        // being enabled.
        context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> !returning.contains(node)
                        && graph.steps(node.host()).stream().anyMatch(step -> step.has(Effect.RestartsMachine.class)))
                .forEach(node -> graph.prefer(update, graph.steps(node.host()).getLast()));
        // If the update already waits for a new manager's first step, let that manager finish all its steps first.
        Set<Address> managers = Ordering.addedManagers(graph);
        Ordering.additions(graph, managers::contains).stream()
                .filter(addition -> graph.comesAfter(update, addition.first()))
                .forEach(addition -> graph.prefer(update, addition.last()));
        // All other joins follow the update. preferAll skips a join that the update waits for.
        graph.preferAll(
                Ordering.additions(graph, node -> !returning.contains(node)).stream()
                        .map(StepRange::first)
                        .toList(),
                update);
    }
}
