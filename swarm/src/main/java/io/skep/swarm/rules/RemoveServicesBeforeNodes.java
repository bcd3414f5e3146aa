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
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.LeaveDeposedNetwork;
import io.skep.swarm.network.RemoveDeposedNetwork;
import io.skep.swarm.network.RemoveNetwork;
import io.skep.swarm.network.RestoreIngress;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.rules.Ordering.Stretch;
import io.skep.swarm.secret.RemoveContent;
import io.skep.swarm.secret.RemoveDeposedContent;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.volume.RemoveVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What goes, goes from the top: services, networks, volumes, secrets and configs before nodes, so that no task is moved in vain; and where the whole
 * swarm ends, workers before managers.
 */
public final class RemoveServicesBeforeNodes implements OrderRule {

    @Override
    public String name() {
        return "RemoveServicesBeforeNodes";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        Set<Address> leaving = Ordering.leaving(graph);
        List<Stretch> nodes = Ordering.removals(graph, leaving::contains);
        for (Node node : graph.steps()) {
            if (removesFromSwarm(node.step())) {
                nodes.forEach(removal -> Ordering.order(graph, node, removal.first()));
            }
        }
        endSwarm(graph, planned, nodes);
        if (!NodeType.anyManagerWanted(planned)) {
            Set<Address> managers = Ordering.having(graph, DemoteNode.class);
            Ordering.order(
                    graph,
                    Ordering.removals(graph, node -> leaving.contains(node) && !managers.contains(node)),
                    Ordering.removals(graph, managers::contains));
        }
        return List.of();
    }

    private static boolean removesFromSwarm(Step step) {
        Step act = step instanceof DeposedStep former ? former.step() : step;
        return act instanceof RemoveService
                || act instanceof RemoveNetwork
                || act instanceof LeaveDeposedNetwork
                || act instanceof RemoveDeposedNetwork
                || act instanceof RestoreIngress
                || act instanceof RemoveVolume
                || act instanceof RemoveContent
                || act instanceof RemoveDeposedContent;
    }

    /** The swarm itself ends after all that was in it, while hosts that go still have their engines. */
    private static void endSwarm(StepGraph graph, PlanContext planned, List<Stretch> nodes) {
        for (Node end : graph.steps(Cluster.ADDRESS)) {
            if (!(end.step() instanceof DissolveSwarm)) {
                continue;
            }
            nodes.forEach(removal -> Ordering.order(graph, removal.last(), end));
            List<Node> gone = new ArrayList<>();
            for (Node other : graph.steps()) {
                Step step = other.step();
                boolean host = step.address().kind().equals("host")
                        || step.address().kind().equals("engine");
                if (removesFromSwarm(step)) {
                    Ordering.order(graph, other, end);
                } else if (host && planned.change(step.address()) instanceof Change.Delete) {
                    gone.add(other);
                }
            }
            graph.allAfter(gone, end);
        }
    }
}
