package io.skep.swarm.service.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.service.rollout.AwaitDependencies;
import java.util.List;

/**
 * Runs a job that depends on other services after the steps that may interrupt them: drains, restarts of engines, and moves of
 * volumes. Such a step does not change the services themselves, so the job's dependencies do not order it.
 */
public final class JobsAfterOutages implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.AROUND_OUTAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> waits = Ordering.stepsOf(graph, AwaitDependencies.class);
        graph.steps().stream()
                .filter(JobsAfterOutages::interruptsServices)
                .forEach(outage -> graph.preferAll(waits, outage));
        return List.of();
    }

    /** What removes a node for good follows its drain, and goes last. */
    private static boolean interruptsServices(Node step) {
        return step.has(Effect.DrainsNode.class)
                || step.has(Effect.InterruptsNode.class)
                || step.has(Effect.RestartsEngine.class)
                || step.has(Effect.RestartsMachine.class)
                || step.has(Effect.ReturnsNode.class)
                || (step.has(Effect.InterruptsUsers.class)
                        && step.step().address().is(Kinds.VOLUME)
                        && !step.isLoss());
    }
}
