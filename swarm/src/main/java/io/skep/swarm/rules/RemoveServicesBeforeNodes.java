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
import io.skep.swarm.service.spec.ServiceSpec;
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
        if (graph.steps().stream()
                .anyMatch(node -> node.step() instanceof DemoteNode demotion
                        && demotion.swarmFate().equals(DemoteNode.SWARM_DELETED))) {
            orderDeletion(graph, context);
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

    /**
     * Ends a swarm whose machines are all deleted. Only what may have data elsewhere is removed first. The other objects end with
     * the last manager, and stay in the state until then. The workers then leave all at once.
     */
    private static void orderDeletion(StepGraph graph, PlanContext context) {
        List<Node> nodeSteps = graph.steps().stream()
                .filter(node -> node.step().address().is(Kinds.NODE))
                .toList();
        List<Node> providerSteps = graph.steps().stream()
                .filter(node -> Kinds.isProviderResource(node.step().address().kind()))
                .toList();
        Set<Address> managers = Ordering.addressesWith(graph, DemoteNode.class);
        List<Node> ending = new ArrayList<>(nodeSteps.stream()
                .filter(node -> !managers.contains(node.step().address()))
                .toList());
        for (Node node : graph.steps()) {
            if (removesFromSwarm(node.step())
                    && mayHaveDataElsewhere(context, node.step().address())) {
                graph.orderAllAfter(nodeSteps, node);
                graph.orderAllAfter(providerSteps, node);
            } else if (removesFromSwarm(node.step())) {
                ending.add(node);
            }
        }
        Ordering.removals(graph, managers::contains).forEach(manager -> graph.orderAllAfter(ending, manager.last()));
        orderDissolution(graph, context, List.of());
    }

    /** skep cannot tell what is behind a path on a host, so every mount counts that a task can write to. */
    private static boolean mayHaveDataElsewhere(PlanContext context, Address address) {
        return address.is(Kinds.VOLUME)
                || (address.is(Kinds.SERVICE)
                        && context.change(address) instanceof Change.Delete delete
                        && ServiceSpec.of(delete.before()).mounts().stream()
                                .anyMatch(mount -> !mount.type().equals("tmpfs")
                                        && (!mount.readOnly()
                                                || mount.type().equals("volume")
                                                || mount.isClusterVolume())));
    }

    private static boolean removesFromSwarm(Step step) {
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
