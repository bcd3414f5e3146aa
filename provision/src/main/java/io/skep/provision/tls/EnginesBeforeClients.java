package io.skep.provision.tls;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;

/**
 * Orders the renewal of client certificates after all engine updates. The engines then already trust the new CA, so a
 * client keeps uninterrupted access as long as the previous CA is trusted too.
 */
public final class EnginesBeforeClients implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.NEEDS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext planContext) {
        List<Node> engines = graph.steps().stream()
                .filter(node -> node.step().address().is(Kinds.ENGINE))
                .filter(node -> planContext.change(node.step().address()) instanceof Change.Update)
                .toList();
        for (Node node : graph.steps()) {
            Address client = node.step().address();
            if (node.step() instanceof IssueClientCertificate && planContext.change(client) instanceof Change.Update) {
                engines.forEach(engine -> graph.prefer(node, engine));
            }
        }
        return List.of();
    }
}
