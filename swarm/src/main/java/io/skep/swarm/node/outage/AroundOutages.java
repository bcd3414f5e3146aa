package io.skep.swarm.node.outage;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * Completes the order that {@link OutageOrder} began. It runs at a later stage, because it must see the edges of the
 * other rules. It adds two kinds of edge:
 *
 * <ul>
 *   <li>No step that connects to a host runs while a jump host is down. See {@link JumpHostTurn}.
 *   <li>A provider's resource that serves a host, such as a DNS record, changes while that host's node is drained. See
 *       {@link ProviderResourceTurns}.
 * </ul>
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
