package io.skep.provision.firewall;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.provision.warning.SettingWarnings;
import java.util.List;

/** Refuses a plan in which a node runs tasks without its firewall, because the rules name a host that is replaced after it. */
public final class LateFirewallWarning implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.FINISHED;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        return graph.steps().stream()
                .filter(node -> isLate(graph, context, node))
                .map(node -> warning(node.step().address()))
                .toList();
    }

    private static boolean isLate(StepGraph graph, PlanContext context, Node node) {
        return node.step() instanceof ConfigureFirewall step
                && !(context.change(step.address()) instanceof Change.Update)
                && OpaqueValues.containsUnknown(step.spec().get(FirewallBlock.ALLOW))
                && graph.steps(step.address().node()).stream()
                        .anyMatch(join -> join.has(Effect.JoinsSwarm.class) && graph.comesAfter(node, join));
    }

    private static Diagnostic warning(Address firewall) {
        return SettingWarnings.FIREWALL_AFTER_JOIN
                .about(
                        firewall,
                        firewall.label() + " joins the swarm before it has its firewall, whose rules need an address"
                                + " that is known only later in this apply.")
                .withHint("If this plan replaces several hosts, change one host in each apply.");
    }
}
