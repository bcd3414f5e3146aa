package io.skep.provision.wireguard;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.provision.firewall.ConfigureFirewall;
import java.util.List;

/**
 * Expects handshakes only once the peers are configured and their firewalls are open. This yields to the rules for nodes
 * and firewalls, because a host that is replaced in a later turn cannot be waited for.
 */
public final class HandshakesLast implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.AROUND_OUTAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> waits = graph.steps().stream()
                .filter(node -> node.step() instanceof AwaitHandshakes)
                .toList();
        for (Node node : graph.steps()) {
            if (node.step() instanceof JoinMesh || node.step() instanceof ConfigureFirewall) {
                graph.preferAll(waits, node);
            }
            if (node.step() instanceof JoinMesh join) {
                // An engine's certificate names the addresses that its host has.
                graph.preferAll(graph.steps(join.host().engine()), node);
            }
        }
        return List.of();
    }
}
