package io.skep.provision.setting;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.setting.kind.UnitSetting;
import java.util.List;

/**
 * Removes a unit from one host before the same unit is reconfigured on others, and before these hosts' firewalls change.
 * A member of a group that its peers no longer talk to believes that it is the last one: keepalived, for example, would
 * take the floating address and then disappear with it.
 */
public final class UnitsLeaveFirst implements OrderRule {

    /** Yields to the order of each host's settings and firewall around its node. */
    @Override
    public Stage stage() {
        return Stage.AROUND_OUTAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (Node node : graph.steps()) {
            if (node.step() instanceof ChangeSetting step
                    && step.remove()
                    && step.address().is(Kinds.UNIT)) {
                UnitSetting.KIND
                        .read(step.address(), step.spec())
                        .subject()
                        .ifPresent(unit -> orderBeforePeers(graph, context, node, unit));
            }
        }
        return List.of();
    }

    private static void orderBeforePeers(StepGraph graph, PlanContext context, Node removal, String unit) {
        for (Node node : graph.steps()) {
            if (node.step() instanceof ChangeSetting peer
                    && context.change(peer.address()) instanceof Change.Update
                    && SettingControls.of(peer.spec()).notified().contains(unit)) {
                graph.prefer(node, removal);
                graph.preferAll(graph.steps(peer.target().as(Kinds.FIREWALL)), removal);
                graph.preferAll(graph.steps(removal.step().target().as(Kinds.FIREWALL)), removal);
            }
        }
    }
}
