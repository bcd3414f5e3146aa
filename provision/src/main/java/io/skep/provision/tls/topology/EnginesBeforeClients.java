package io.skep.provision.tls.topology;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.tls.IssueClientCertificate;
import java.util.List;

/**
 * Orders the renewal of client certificates after all engine updates. The engines then already trust the new CA, so a
 * client keeps uninterrupted access as long as the previous CA is trusted too.
 */
public final class EnginesBeforeClients implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext planContext) {
        List<Node> engineSteps = graph.steps().stream()
                .filter(graphNode -> graphNode.step().address().is(Kinds.ENGINE))
                .filter(graphNode -> planContext.change(graphNode.step().address()) instanceof Change.Update)
                .toList();
        for (Node graphNode : graph.steps()) {
            Address client = graphNode.step().address();
            if (graphNode.step() instanceof IssueClientCertificate
                    && planContext.change(client) instanceof Change.Update) {
                engineSteps.forEach(engineStep -> graph.prefer(graphNode, engineStep));
            }
        }
        return List.of();
    }
}
