package io.skep.swarm.outage;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * The second half of {@link OutageOrder}. Once the other rules have placed their steps, it keeps all work out of a jump host's turn, and
 * fits the providers' resources that serve a host into that host's.
 */
public final class AroundOutages implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.AROUND_OUTAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        JumpHostTurn.in(graph, context).forEach(jump -> jump.goAlone(graph));
        List<Address> resources = ProviderResourceTurns.changedResources(graph);
        if (!resources.isEmpty()) {
            new ProviderResourceTurns(graph, context).order(resources);
        }
        return List.of();
    }
}
