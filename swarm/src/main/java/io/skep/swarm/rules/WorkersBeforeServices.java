package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.network.CreateNetwork;
import io.skep.swarm.rules.Ordering.Stretch;
import io.skep.swarm.secret.CreateContent;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.UpdateService;
import java.util.List;

/**
 * Services and networks come once every node they could be on is there, with its labels. So do secrets and configs: a swarm without a recorded node may
 * still be given up.
 */
public final class WorkersBeforeServices implements OrderRule {

    @Override
    public String name() {
        return "WorkersBeforeServices";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Stretch> nodes = Ordering.additions(graph, _ -> true);
        for (Node node : graph.steps()) {
            boolean places = node.step() instanceof CreateService
                    || node.step() instanceof UpdateService
                    || node.step() instanceof CreateNetwork
                    || node.step() instanceof CreateContent;
            if (places) {
                nodes.forEach(joined -> Ordering.order(graph, joined.last(), node));
            }
        }
        return List.of();
    }
}
