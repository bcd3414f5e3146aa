package io.skep.cli.components;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import java.util.List;

/** Keeps all work on hosts and on the swarm out of the outage of a jump host. Runs late, and gives way to all earlier edges. */
final class JumpHostsAlone implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (JumpOutage outage : JumpOutage.in(graph, context)) {
            List<Node> work = graph.steps().stream()
                    .filter(node -> !Kinds.isFromProvider(node.step().address().kind())
                            && !node.step().address().equals(outage.host()))
                    .toList();
            graph.orderAllAfter(work, outage.end());
            work.stream()
                    .filter(node -> graph.comesAfter(outage.end(), node))
                    .forEach(node -> graph.orderAllAfter(outage.starts(), node));
        }
        return List.of();
    }
}
