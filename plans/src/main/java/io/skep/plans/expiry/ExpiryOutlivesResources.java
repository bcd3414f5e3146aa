package io.skep.plans.expiry;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/**
 * Starts the clock before anything is created, and removes it after everything is destroyed. What a failed apply or
 * destroy leaves behind therefore still expires.
 */
public final class ExpiryOutlivesResources implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.HOSTS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (Node own : graph.steps(Expiry.ADDRESS)) {
            List<Node> others = graph.steps().stream()
                    .filter(node -> !node.step().address().equals(Expiry.ADDRESS))
                    .toList();
            Change change = context.change(Expiry.ADDRESS);
            if (change instanceof Change.Create) {
                graph.preferAll(others, own);
            } else if (change instanceof Change.Delete) {
                others.stream()
                        .filter(node -> context.change(node.step().address()) instanceof Change.Delete)
                        .forEach(node -> graph.prefer(own, node));
            }
        }
        return List.of();
    }
}
