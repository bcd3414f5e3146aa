package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.List;

/**
 * The swarm begins once its first manager has its engine: the swarm's own block names no host to need. Where it is there and not recorded, its
 * managers are unlocked in between.
 */
public final class EngineBeforeSwarm implements OrderRule {

    @Override
    public String name() {
        return "EngineBeforeSwarm";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        for (StepGraph.Node node : graph.steps()) {
            if (node.step() instanceof InitSwarm init) {
                afterEngine(graph, init.host(), node);
                graph.steps().stream()
                        .filter(step -> step.step() instanceof UnlockNode)
                        .forEach(unlock -> afterEngine(graph, unlock.step().address(), unlock));
            }
        }
        return List.of();
    }

    private static void afterEngine(StepGraph graph, Address host, StepGraph.Node later) {
        for (String kind : List.of("host", "engine")) {
            graph.steps(host.as(kind)).forEach(earlier -> Ordering.order(graph, earlier, later));
        }
    }
}
