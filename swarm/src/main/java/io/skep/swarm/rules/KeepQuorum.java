package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the manager quorum at every step. Managers are added one at a time and removed one at a time, and all additions
 * precede the first removal. The rule also rejects a swarm without a manager and warns about an even number of
 * managers.
 */
public final class KeepQuorum implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        Set<Address> addedManagers = Ordering.addedManagers(graph);
        Set<Address> demotedManagers = Ordering.addressesWith(graph, DemoteNode.class);
        Set<Address> reachableManagers = PlannedQuorum.observed(graph, context).reachable();
        // A node that is already a manager but not in the state goes last, because its engine may have to wait for the
        // others.
        List<StepRange> additions = Ordering.additions(graph, addedManagers::contains).stream()
                .sorted(Comparator.comparing(addition -> reachableManagers.contains(addition.address())))
                // Removals wait only for the first step of a node that is already a manager, which adds the node to the
                // state. A replaced manager is back only once it has its labels and availability.
                .map(addition ->
                        reachableManagers.contains(addition.address()) && !demotedManagers.contains(addition.address())
                                ? new StepRange(addition.first(), addition.first())
                                : addition)
                .toList();
        // Unreachable managers are removed first because they count against the quorum. The sort is stable.
        List<StepRange> removals = Ordering.removals(graph, demotedManagers::contains).stream()
                .sorted(Comparator.comparing(removal -> responds(context, removal.address())))
                .toList();
        Ordering.chain(graph, removals);
        Ordering.chain(graph, additions);
        Ordering.order(graph, additions, removals);
        // A locked manager counts toward the quorum again once it is unlocked.
        Ordering.order(
                graph,
                Ordering.ranges(
                        graph, step -> step instanceof UnlockNode && !reachableManagers.contains(step.address())),
                removals);
        return checkManagerCount(context);
    }

    /** The other managers still list a node whose host is stopped or does not answer. */
    private static boolean responds(PlanContext context, Address node) {
        return PlannedQuorum.isReachable(context, node)
                && !context.observed(node.host()).isStopped()
                && !(context.observed(node.engine()) instanceof Observed.Unreachable);
    }

    private static List<Diagnostic> checkManagerCount(PlanContext context) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        int managers = NodeSpec.desiredManagers(context).size();
        boolean needsSwarm = Stream.of(Kinds.NODE, Kinds.SERVICE, Kinds.NETWORK, Kinds.SWARM)
                .anyMatch(kind -> !context.desiredAddresses(kind).isEmpty());
        if (needsSwarm && managers == 0) {
            diagnostics.add(Diagnostic.error(
                            "The swarm has no manager",
                            "Nodes, networks and services need a swarm with at least one manager.")
                    .withHint("Add swarm { role = \"manager\" } to a host block."));
        }
        if (managers > 0 && managers % 2 == 0) {
            diagnostics.add(Diagnostic.warning(
                            "Even number of managers",
                            "With " + managers + " managers the swarm tolerates the loss of " + (managers / 2 - 1)
                                    + ", the same as with " + (managers - 1) + ".")
                    .withHint("Use " + (managers - 1) + " or " + (managers + 1) + " managers."));
        }
        return diagnostics;
    }
}
