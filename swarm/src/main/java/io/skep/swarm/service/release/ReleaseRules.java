package io.skep.swarm.service.release;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.ReleaseRecord;
import io.skep.swarm.service.rollout.BringImage;
import java.util.List;
import java.util.Map;

/** Gives a plan its releases. Orders a rollback: it is recorded once all images are there and before it changes a service, and frees a port before it claims it. */
public final class ReleaseRules implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public Map<String, ReleaseRecord> releases(PlanContext context) {
        return PlannedReleases.of(context);
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        order(graph, BringImage.class, BeginRollback.class);
        order(graph, BeginRollback.class, MarkRollback.class);
        order(graph, FreePorts.class, RollBackService.class);
        return List.of();
    }

    private static void order(StepGraph graph, Class<? extends Step> earlier, Class<? extends Step> later) {
        List<Node> waiting = stepsOf(graph, later);
        for (Node first : stepsOf(graph, earlier)) {
            waiting.forEach(second -> graph.require(second, first));
        }
    }

    private static List<Node> stepsOf(StepGraph graph, Class<? extends Step> type) {
        return graph.steps().stream()
                .filter(node -> type.isInstance(node.step()))
                .toList();
    }
}
