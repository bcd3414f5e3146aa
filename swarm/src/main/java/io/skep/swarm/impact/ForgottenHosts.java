package io.skep.swarm.impact;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.Cluster;
import java.util.List;

/**
 * Rejects the removal of a running node whose host has left the state, as after {@code skep state rm}, unless the
 * swarm goes too. A refresh takes such a host for deleted, so its containers would run on outside the swarm.
 */
public final class ForgottenHosts implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return PlannedNode.all(context).stream()
                .filter(node -> node.before().filter(NodeView::isReady).isPresent()
                        && node.after().isEmpty())
                .map(node -> node.address().host())
                .filter(host -> !context.isStored(host) && !context.isDeclared(host))
                .filter(_ -> context.isDeclared(Cluster.ADDRESS))
                .map(host -> Diagnostic.error(
                                "Host of a running node is not in the state",
                                "This plan would remove the node of " + host + " without access to its machine.")
                        .with(
                                NextStep.manual("Put the host's block back, and apply."),
                                NextStep.manual("To keep the machine, use a removed block with destroy = false.")))
                .toList();
    }
}
