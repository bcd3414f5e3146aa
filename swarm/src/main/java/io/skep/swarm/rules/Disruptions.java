package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Classifies the steps of a plan that take a node out of service or bring one into service. Has no side effects.
 *
 * @param recoveries steps that bring a node into service without taking one out
 * @param temporary steps that take a node out and bring it back: an engine upgrade, a reboot, a replacement or a rejoin
 * @param undrained steps that restart the engine of a worker whose node is excluded from the plan, as with {@code
 *     -target}
 * @param removals steps that permanently remove a healthy worker
 */
record Disruptions(
        List<StepRange> recoveries,
        SortedMap<Address, StepRange> temporary,
        List<StepRange> undrained,
        List<StepRange> removals) {

    static Disruptions of(StepGraph graph, PlanContext context) {
        Disruptions disruptions =
                new Disruptions(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        Set<Address> checked = Ordering.addressesWith(graph, CheckUpgraded.class);
        List<Address> joining = new ArrayList<>();
        boolean hasReplacement = false;
        for (Address node : context.desiredAddresses(Kinds.NODE)) {
            List<Node> steps = graph.steps(node);
            if (checked.contains(node)) {
                disruptions.add(
                        node,
                        rangeUntilCheck(steps),
                        steps.stream().anyMatch(step -> step.step() instanceof DrainForUpgrade));
            } else if (context.change(node) instanceof Change.Replace replace && !replace.createBeforeDestroy()) {
                disruptions.add(node, rangeOf(steps), isInService(context, node) && !wasLeftDrained(context, node));
                hasReplacement = true;
            } else if (context.change(node) instanceof Change.Create) {
                joining.add(node);
            } else if (!NodeSpec.desired(context, node).isManager()
                    && Ordering.hasUnmonitoredOutage(graph, context, node)) {
                disruptions.addUndrained(graph, node);
            }
        }
        Set<Address> managers = Ordering.addressesWith(graph, DemoteNode.class);
        disruptions.removals.addAll(Ordering.removals(
                graph,
                node -> context.change(node) instanceof Change.Delete
                        && !managers.contains(node)
                        && isInService(context, node)));
        // A joining node may restore capacity that a failed replacement removed, so it counts as a recovery. A
        // brand-new host counts only if the plan also replaces or removes nodes.
        for (Address node : joining) {
            if (hasReplacement || !disruptions.removals.isEmpty() || wasCreationStarted(context, node.host())) {
                disruptions.recoveries.add(rangeOf(graph.steps(node)));
            }
        }
        return disruptions;
    }

    private void add(Address node, StepRange steps, boolean disruptive) {
        if (disruptive) {
            temporary.put(node, steps);
        } else {
            recoveries.add(steps);
        }
    }

    private void addUndrained(StepGraph graph, Address node) {
        List<Node> steps = Stream.of(Kinds.HOST, Kinds.ENGINE)
                .flatMap(kind -> graph.steps(node.as(kind)).stream())
                .toList();
        if (!steps.isEmpty()) {
            undrained.add(rangeOf(steps));
        }
    }

    private static boolean isInService(PlanContext context, Address node) {
        return context.observed(node) instanceof Observed.Present present
                && ObservedNode.of(present.values()).joined()
                && !(context.change(node.host()) instanceof Change.Create);
    }

    /** Returns whether an interrupted run drained the node, so that replacing it takes nothing more out of service. */
    private static boolean wasLeftDrained(PlanContext context, Address node) {
        return context.isPending(node)
                && context.observed(node) instanceof Observed.Present present
                && NodeSpec.of(present.values()).isDrained();
    }

    private static boolean wasCreationStarted(PlanContext context, Address host) {
        return !(context.change(host) instanceof Change.Create) || context.isPending(host);
    }

    private static StepRange rangeOf(List<Node> steps) {
        return new StepRange(steps.getFirst(), steps.getLast());
    }

    private static StepRange rangeUntilCheck(List<Node> steps) {
        Node check = steps.stream()
                .filter(step -> Ordering.endsOutage(step.step()))
                .reduce(steps.getLast(), (_, later) -> later);
        return new StepRange(steps.getFirst(), check);
    }
}
