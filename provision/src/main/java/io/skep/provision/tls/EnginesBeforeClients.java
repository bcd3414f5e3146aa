package io.skep.provision.tls;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * A client that has a certificate gets another one once the engines are done: whoever signed it is trusted by then, so that a client that asks on
 * and on is let in all the while that a former authority is trusted, too.
 */
public final class EnginesBeforeClients implements OrderRule {

    private static final String ENGINE = "engine";

    @Override
    public String name() {
        return "EnginesBeforeClients";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Node> engines = graph.steps().stream()
                .filter(node -> node.step().address().kind().equals(ENGINE))
                .filter(node -> planned.change(node.step().address()) instanceof Change.Update)
                .toList();
        for (Node node : graph.steps()) {
            Address client = node.step().address();
            if (node.step() instanceof IssueClientCertificate && planned.change(client) instanceof Change.Update) {
                engines.stream()
                        .filter(engine -> !graph.comesAfter(/* later= */ engine, /* earlier= */ node))
                        .forEach(engine -> graph.after(node, engine));
            }
        }
        return List.of();
    }
}
