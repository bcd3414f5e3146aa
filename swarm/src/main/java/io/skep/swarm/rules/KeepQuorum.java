package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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
                .sorted((left, right) -> Boolean.compare(
                        reachableManagers.contains(left.first().step().address()),
                        reachableManagers.contains(right.first().step().address())))
                // Removals wait only for the first step of a node that is already a manager, which adds the node to the
                // state. A replaced manager is back only once it has its labels and availability.
                .map(addition ->
                        reachableManagers.contains(addition.first().step().address())
                                        && !demotedManagers.contains(
                                                addition.first().step().address())
                                ? new StepRange(addition.first(), addition.first())
                                : addition)
                .toList();
        // Unreachable managers are removed first because they count against the quorum. The sort is stable.
        List<StepRange> removals = Ordering.removals(graph, demotedManagers::contains).stream()
                .sorted((left, right) -> Boolean.compare(
                        PlannedQuorum.isReachable(context, left.first().step().address()),
                        PlannedQuorum.isReachable(context, right.first().step().address())))
                .toList();
        Ordering.chain(graph, removals);
        Ordering.chain(graph, additions);
        Ordering.order(graph, additions, removals);
        // A locked manager counts toward the quorum again once it is unlocked.
        Ordering.order(
                graph,
                Ordering.ranges(
                        graph,
                        "node",
                        step -> step instanceof UnlockNode && !reachableManagers.contains(step.address())),
                removals);
        return checkManagerCount(context);
    }

    private static List<Diagnostic> checkManagerCount(PlanContext context) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        long managers = countManagers(context);
        boolean needsSwarm = !context.desiredAddresses(Kinds.NODE).isEmpty()
                || !context.desiredAddresses(Kinds.SERVICE).isEmpty()
                || !context.desiredAddresses(Kinds.NETWORK).isEmpty()
                || !context.desiredAddresses(Kinds.SWARM).isEmpty();
        if (needsSwarm && managers == 0) {
            diagnostics.add(Diagnostic.error(
                            "The swarm has no manager",
                            "Nodes, networks and services need a swarm with at least one manager.")
                    .withHint("Add swarm { role = \"manager\" } to a host block."));
        }
        if (managers > 0 && managers % 2 == 0) {
            diagnostics.add(new Diagnostic(
                    Severity.WARNING,
                    "Even number of managers",
                    "With " + managers + " managers the swarm tolerates the loss of " + (managers / 2 - 1)
                            + ", the same as with " + (managers - 1) + ".",
                    null,
                    List.of(),
                    "Use " + (managers - 1) + " or " + (managers + 1) + " managers."));
        }
        return diagnostics;
    }

    private static long countManagers(PlanContext context) {
        return context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> context.spec(node)
                        .flatMap(spec -> Values.textOf(spec, "role"))
                        .filter("manager"::equals)
                        .isPresent())
                .count();
    }
}
