package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.service.CheckServiceImage;
import java.util.List;

/**
 * Checks the new images of all replaced services before any of those services is removed.
 *
 * <p>For example, a network is replaced together with its services a and b. If a were removed first and b's check then
 * failed, b would stay and keep the old network in use. So the network could not be replaced, and a could not be
 * created again.
 *
 * <p>The checks wait for the nodes that join, which may be the only ones that can run an image.
 */
public final class ImageChecksBeforeRemovals implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.IMAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> removals = graph.steps().stream()
                .filter(node ->
                        node.removesService() && context.change(node.step().address()) instanceof Change.Replace)
                .toList();
        List<Node> checks = graph.steps().stream()
                .filter(node -> node.step() instanceof CheckServiceImage)
                .toList();
        if (!checks.isEmpty()) {
            checks.forEach(check -> graph.preferAll(removals, check));
            Ordering.additions(graph, _ -> true).forEach(addition -> graph.preferAll(checks, addition.last()));
        }
        return List.of();
    }
}
