package io.skep.provision.firewall.swarm;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.firewall.MemberType;
import io.skep.provision.firewall.RemoveFirewall;
import java.util.List;
import java.util.Set;

/**
 * Restricts the swarm's ports on a host before they open, and lifts that only after they have closed. A running node gets
 * its rules after the plan's work on hosts, whose outages would look like a loss of contact.
 */
public final class SwarmFirewallOrder implements OrderRule {

    private static final Set<String> OF_MACHINES = Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.NODE, Kinds.SWARM);

    @Override
    public Stage stage() {
        return Stage.HOSTS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<StepGraph.Node> all = graph.steps();
        List<StepGraph.Node> own = all.stream()
                .filter(node -> node.step().address().is(Kinds.SWARM_FIREWALL))
                .toList();
        for (StepGraph.Node node : own) {
            if (node.step() instanceof ConfigureSwarmFirewall step && step.joins()) {
                orderBeforeJoin(graph, context, node);
            }
        }
        for (StepGraph.Node node : own) {
            if (node.step() instanceof ConfigureSwarmFirewall step) {
                orderConfiguration(graph, all, node, step);
            } else if (node.step() instanceof RemoveFirewall) {
                orderRemoval(graph, context, node);
            }
        }
        return List.of();
    }

    /** The engine's installation brings iptables to a host that has no packet filter. */
    private static void orderBeforeJoin(StepGraph graph, PlanContext context, StepGraph.Node rules) {
        Address host = rules.step().target();
        graph.steps(host.node()).stream()
                .filter(node -> node.has(Effect.JoinsSwarm.class))
                .forEach(join -> graph.require(join, rules));
        if (context.change(TopologyFacts.Swarm.ADDRESS).builds()) {
            graph.steps(TopologyFacts.Swarm.ADDRESS).stream()
                    .filter(node -> node.step().target().equals(host))
                    .forEach(init -> graph.prefer(init, rules));
        }
        graph.steps(host.engine()).forEach(engine -> graph.prefer(rules, engine));
    }

    /** The step writes the current members, so no admission or revocation may run at the same time. */
    private static void orderConfiguration(
            StepGraph graph, List<StepGraph.Node> all, StepGraph.Node rules, ConfigureSwarmFirewall step) {
        for (StepGraph.Node other : all) {
            if (other.step().address().is(MemberType.KIND)
                    || (!step.joins()
                            && OF_MACHINES.contains(other.step().address().kind()))) {
                graph.prefer(rules, other);
            }
        }
        graph.preferAll(graph.steps(step.address().as(Kinds.FIREWALL)), rules);
    }

    private static void orderRemoval(StepGraph graph, PlanContext context, StepGraph.Node removal) {
        Address host = removal.step().target();
        graph.steps(host.as(Kinds.FIREWALL)).forEach(successor -> graph.prefer(removal, successor));
        if (context.change(TopologyFacts.Swarm.ADDRESS) instanceof Change.Delete) {
            graph.steps(TopologyFacts.Swarm.ADDRESS).forEach(dissolution -> graph.prefer(removal, dissolution));
        }
        // iptables may go with the engine's packages.
        if (context.change(host.engine()) instanceof Change.Delete) {
            graph.preferAll(graph.steps(host.engine()), removal);
        }
    }
}
