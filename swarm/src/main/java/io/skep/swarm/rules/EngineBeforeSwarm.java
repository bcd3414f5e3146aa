package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.InitSwarm;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Initializes the swarm only after the engine of its first manager is installed. The rule is needed because the swarm's
 * block references no host that it could depend on. If the swarm exists but is not in the state, its managers are
 * unlocked after their engines are ready and before the initialization step.
 */
public final class EngineBeforeSwarm implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.NEEDS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (StepGraph.Node node : graph.steps()) {
            if (node.step() instanceof InitSwarm init) {
                stepsOfEngine(graph, init.host()).forEach(earlier -> graph.require(node, earlier));
                Ordering.stepsOf(graph, UnlockNode.class)
                        .forEach(unlock -> stepsOfEngine(graph, unlock.step().address())
                                .forEach(earlier -> graph.prefer(unlock, earlier)));
            }
        }
        return List.of();
    }

    private static List<StepGraph.Node> stepsOfEngine(StepGraph graph, Address host) {
        return Stream.of(host.host(), host.engine())
                .flatMap(resource -> graph.steps(resource).stream())
                .toList();
    }
}
