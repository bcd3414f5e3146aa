package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.NeedRule;
import io.skep.plans.order.RequiredOrder;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.InitSwarm;
import java.util.List;
import java.util.stream.Stream;

/**
 * Initializes the swarm only after the engine of its first manager is installed. The rule is needed because the swarm's
 * block references no host that it could depend on. If the swarm exists but is not in the state, its managers are
 * unlocked after their engines are ready and before the initialization step.
 */
public final class EngineBeforeSwarm implements NeedRule {

    @Override
    public List<Diagnostic> require(RequiredOrder order, PlanContext context) {
        for (StepGraph.Node node : order.steps()) {
            if (node.step() instanceof InitSwarm init) {
                stepsOfEngine(order, init.host()).forEach(earlier -> order.require(node, earlier));
                unlockAfterEngines(order);
            }
        }
        return List.of();
    }

    private static void unlockAfterEngines(RequiredOrder order) {
        for (StepGraph.Node unlock : order.steps()) {
            if (unlock.has(Effect.UnlocksNode.class)) {
                stepsOfEngine(order, unlock.step().address()).forEach(earlier -> order.require(unlock, earlier));
            }
        }
    }

    private static List<StepGraph.Node> stepsOfEngine(RequiredOrder order, Address host) {
        return Stream.of(host.host(), host.engine())
                .flatMap(resource -> order.steps(resource).stream())
                .toList();
    }
}
