package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.data.RemoveLocalVolume;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.LeaveDeposedNetwork;
import io.skep.swarm.network.RemoveDeposedNetwork;
import io.skep.swarm.network.RemoveNetwork;
import io.skep.swarm.network.RestoreIngress;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.rules.Ordering.StepRange;
import io.skep.swarm.secret.RemoveContent;
import io.skep.swarm.secret.RemoveDeposedContent;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.volume.RemoveVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Removes services, networks, volumes, secrets and configs before nodes, so that no task is rescheduled needlessly. If
 * the whole swarm is destroyed, workers are removed before managers.
 */
public final class RemoveServicesBeforeNodes implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (TeardownOrder.isAbandoned(graph, context)) {
            return List.of();
        }
        Set<Address> leaving = Ordering.leavingNodes(graph);
        List<StepRange> nodes = Ordering.removals(graph, leaving::contains);
        for (Node node : graph.steps()) {
            if (removesFromSwarm(node.step())) {
                nodes.forEach(removal -> Ordering.order(graph, node, removal.first()));
            }
        }
        orderDissolution(graph, context, nodes);
        if (!NodeType.hasDesiredManager(context)) {
            Set<Address> managers = Ordering.addressesWith(graph, DemoteNode.class);
            Ordering.order(
                    graph,
                    Ordering.removals(graph, node -> leaving.contains(node) && !managers.contains(node)),
                    Ordering.removals(graph, managers::contains));
        }
        return List.of();
    }

    static boolean removesFromSwarm(Step step) {
        Step unwrapped = step instanceof DeposedStep deposed ? deposed.step() : step;
        return unwrapped instanceof RemoveService
                || unwrapped instanceof RemoveNetwork
                || unwrapped instanceof LeaveDeposedNetwork
                || unwrapped instanceof RemoveDeposedNetwork
                || unwrapped instanceof RestoreIngress
                || unwrapped instanceof RemoveVolume
                || unwrapped instanceof RemoveLocalVolume
                || unwrapped instanceof RemoveContent
                || unwrapped instanceof RemoveDeposedContent;
    }

    /** Dissolves the swarm after everything in it is removed, but before the hosts and their engines are destroyed. */
    private static void orderDissolution(StepGraph graph, PlanContext context, List<StepRange> nodes) {
        for (Node dissolve : graph.steps(Cluster.ADDRESS)) {
            if (!(dissolve.step() instanceof DissolveSwarm)) {
                continue;
            }
            nodes.forEach(removal -> Ordering.order(graph, removal.last(), dissolve));
            List<Node> hostDeletions = new ArrayList<>();
            for (Node other : graph.steps()) {
                Step step = other.step();
                boolean isHostOrEngine =
                        step.address().is(Kinds.HOST) || step.address().is(Kinds.ENGINE);
                if (removesFromSwarm(step)) {
                    Ordering.order(graph, other, dissolve);
                } else if (isHostOrEngine && context.change(step.address()) instanceof Change.Delete) {
                    hostDeletions.add(other);
                }
            }
            graph.orderAllAfter(hostDeletions, dissolve);
        }
    }
}
