package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.RaftQuorum;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Rejects a plan if so many manager hosts are missing or being replaced that the remaining managers have no quorum.
 * Applying it would recreate the lost hosts next to a swarm that cannot accept new nodes. The rule does not apply if no
 * manager remains, or to a command, which recreates nothing.
 */
public final class RequireQuorum implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (!(context.observed(Cluster.ADDRESS) instanceof Observed.Unreachable)
                || graph.steps().isEmpty()
                || context.isCommand()) {
            return List.of();
        }
        List<Address> managers = NodeSpec.desiredManagers(context).stream()
                .filter(node -> context.observed(node) instanceof Observed.Unreachable)
                .toList();
        List<Address> lost = managers.stream()
                .filter(node -> context.observed(node.host()) instanceof Observed.Absent
                        || context.change(node.host()) instanceof Change.Replace)
                .toList();
        int remaining = managers.size() - lost.size();
        if (remaining == 0 || RaftQuorum.of(managers.size()).holdsWith(remaining)) {
            return List.of();
        }
        return List.of(Diagnostic.error(
                        "The swarm has lost its quorum",
                        "The hosts of " + lost.size() + " of " + managers.size()
                                + " managers are missing or being replaced ("
                                + lost.stream().map(Address::label).collect(Collectors.joining(", "))
                                + "). The remaining managers cannot change the swarm.")
                .with(NextStep.skep("swarm", "recover")));
    }
}
