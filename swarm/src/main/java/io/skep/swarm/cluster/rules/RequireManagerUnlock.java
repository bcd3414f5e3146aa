package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.Exemption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.service.rules.Ordering;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects a plan that restarts a manager of an autolocked swarm without unlocking it afterward. This happens if the
 * plan excludes the node or could not refresh it. Once the last manager is locked, the unlock key can no longer be
 * retrieved.
 */
public final class RequireManagerUnlock implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        boolean autolockConfigured =
                SwarmSpec.desired(context).autolock().known().isPresent();
        boolean mayLock = Autolock.isEnabled(context) || (autolockConfigured && Autolock.mayBeEnabled(context));
        if (!mayLock || context.isExempt(Exemption.DISASTER)) {
            return List.of();
        }
        Set<Address> unlockedOrDemoted = Ordering.nodesWith(graph, Effect.UnlocksNode.class);
        unlockedOrDemoted.addAll(Ordering.nodesWith(graph, Effect.DemotesNode.class));
        return context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> !unlockedOrDemoted.contains(node)
                        && context.effects().has(node.host(), Effect.EngineDown.class)
                        && !context.effects().has(node.host(), Effect.StopsMachine.class)
                        && mayBeManager(context, node))
                .map(node -> Diagnostic.error(
                                "A manager would stay locked",
                                "This plan restarts the engine on " + node.label()
                                        + " with autolock enabled. It cannot unlock the manager"
                                        + " afterward, because the node is excluded from the plan or could not be refreshed.")
                        .with(nextSteps(context, node)))
                .toList();
    }

    private static List<NextStep> nextSteps(PlanContext context, Address node) {
        return context.observed(node) instanceof Observed.Unreachable unreachable
                        && !unreachable.nextSteps().isEmpty()
                ? unreachable.nextSteps()
                : List.of(NextStep.manual("Make the node reachable. If you use -target, add -target='" + node + "'."));
    }

    private static boolean mayBeManager(PlanContext context, Address node) {
        return switch (context.observed(node)) {
            case Observed.Present(Entries values, Entries _) ->
                NodeSpec.of(values).isManager();
            case Observed.Unreachable _ ->
                NodeSpec.desired(context, node).isManager()
                        || Cluster.initializedOn(context).equals(Optional.of(node.host()));
            case Observed.Absent _, Observed.Foreign _ -> false;
        };
    }
}
