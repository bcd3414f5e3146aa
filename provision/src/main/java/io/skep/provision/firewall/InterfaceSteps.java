package io.skep.provision.firewall;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.resource.OnHostType;
import java.util.ArrayList;
import java.util.List;

/** Finds the steps that may change a member's addresses, and that its admission must therefore wait for. */
final class InterfaceSteps {

    private InterfaceSteps() {}

    static List<Node> of(Address host, StepGraph graph, PlanContext context) {
        boolean choosesAddress = TopologyFacts.SwarmNode.of(
                        context.spec(host.node()).orElse(Entries.NONE))
                .choosesAddress();
        boolean joins = graph.steps(host.node()).stream().anyMatch(step -> step.has(Effect.JoinsSwarm.class));
        // A running node without a member is admitted at once, so that no new firewall cuts it off.
        boolean canWait = joins || context.isStored(host.as(MemberType.KIND));
        List<Node> steps = new ArrayList<>();
        for (Address tunnel : context.addresses(Kinds.WIREGUARD)) {
            Entries spec = context.spec(tunnel).orElseGet(() -> context.storedSpec(tunnel));
            if (OnHostType.hostOf(tunnel, spec).equals(host)) {
                steps.addAll(graph.steps(tunnel));
            }
        }
        if (choosesAddress && canWait) {
            steps.addAll(ofSettings(host, graph, context));
        }
        return steps;
    }

    private static List<Node> ofSettings(Address host, StepGraph graph, PlanContext context) {
        List<Node> steps = new ArrayList<>();
        for (Node node : graph.steps()) {
            Address setting = node.step().address();
            if (node.step().target().equals(host)
                    && Kinds.mayAddInterface(setting.kind())
                    && context.change(setting).builds()) {
                // A setting that reboots the host takes effect in the engine's steps.
                boolean restarts = context.dependencies(host.engine()).contains(setting);
                steps.addAll(restarts ? graph.steps(host.engine()) : List.of(node));
            }
        }
        return steps;
    }
}
