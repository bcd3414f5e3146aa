package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.network.CreateNetwork;
import io.skep.swarm.rules.Ordering.StepRange;
import io.skep.swarm.secret.CreateContent;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.UpdateService;
import java.util.List;

/**
 * Creates and updates services, and creates networks, only after all nodes have joined and have their labels. Secrets
 * and configs wait too: until a node is in the state, a later run may dissolve the swarm as abandoned.
 *
 * <p>Runs before {@link RemoveServicesBeforeNodes}, which would put a node's replacement after the removal of a deposed
 * network or secret, and so after a rollout that may need that node.
 */
public final class WorkersBeforeServices implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<StepRange> additions = Ordering.additions(graph, _ -> true);
        for (Node node : graph.steps()) {
            boolean needsNodes = node.step() instanceof CreateService
                    || node.step() instanceof UpdateService
                    || node.step() instanceof CreateNetwork
                    || node.step() instanceof CreateContent;
            if (needsNodes) {
                additions.forEach(addition -> Ordering.order(graph, addition.last(), node));
            }
        }
        return List.of();
    }
}
