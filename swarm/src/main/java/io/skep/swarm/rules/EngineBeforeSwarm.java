package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.List;

/**
 * Initializes the swarm only after the engine of its first manager is installed. The rule is needed because the swarm's
 * block references no host that it could depend on. If the swarm exists but is not in the state, its managers are
 * unlocked after their engines are ready and before the initialization step.
 */
public final class EngineBeforeSwarm implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (StepGraph.Node node : graph.steps()) {
            if (node.step() instanceof InitSwarm init) {
                orderAfterEngine(graph, init.host(), node);
                Ordering.stepsOf(graph, UnlockNode.class)
                        .forEach(unlock -> orderAfterEngine(graph, unlock.step().address(), unlock));
            }
        }
        return List.of();
    }

    private static void orderAfterEngine(StepGraph graph, Address host, StepGraph.Node later) {
        for (String kind : List.of(Kinds.HOST, Kinds.ENGINE)) {
            graph.steps(host.as(kind)).forEach(earlier -> Ordering.order(graph, earlier, later));
        }
    }
}
