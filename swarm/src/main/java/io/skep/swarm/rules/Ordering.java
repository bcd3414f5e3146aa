package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import io.skep.swarm.node.membership.PromoteNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.RemoveNode;
import io.skep.swarm.node.membership.RenewAddresses;
import io.skep.swarm.node.model.EngineOutage;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds ranges of steps in a step graph and adds dependencies between them, on behalf of the ordering rules. */
final class Ordering {

    private Ordering() {}

    /** A range of related steps of one resource, from the first to the last. */
    record Stretch(Node first, Node last) {}

    /** Makes {@code later} depend on {@code earlier}, unless the graph already orders them the other way. */
    static void order(StepGraph graph, Node earlier, Node later) {
        if (!earlier.equals(later) && !graph.comesAfter(/* later= */ earlier, /* earlier= */ later)) {
            graph.after(later, earlier);
        }
    }

    /**
     * Makes each range start after all preceding ranges have ended. Every pair is ordered, not only neighbors, because
     * a range that must run ahead of its position, such as a canary, does not link its neighbors.
     */
    static void chain(StepGraph graph, List<Stretch> stretches) {
        for (int index = 1; index < stretches.size(); index++) {
            Node first = stretches.get(index).first();
            for (Stretch earlier : stretches.subList(0, index).reversed()) {
                if (!graph.comesAfter(first, earlier.last())) {
                    order(graph, earlier.last(), first);
                }
            }
        }
    }

    /** Makes every later range start after all earlier ranges have ended. */
    static void order(StepGraph graph, List<Stretch> earlier, List<Stretch> later) {
        for (Stretch before : earlier) {
            for (Stretch after : later) {
                order(graph, before.last(), after.first());
            }
        }
    }

    /**
     * Returns, for each matching node, the range of steps that join, promote and configure it, including those that
     * follow a join.
     */
    static List<Stretch> additions(StepGraph graph, Predicate<Address> which) {
        return stretches(graph, which, Ordering::adds);
    }

    /** Returns, for each matching node, the range of steps that remove or demote it. */
    static List<Stretch> removals(StepGraph graph, Predicate<Address> which) {
        return stretches(graph, which, Ordering::takes);
    }

    /** Returns, for each resource of the given kind, the range of its steps that match the filter. */
    static List<Stretch> stretches(StepGraph graph, String kind, Predicate<Step> sort) {
        SortedMap<Address, Stretch> stretches = new TreeMap<>();
        for (Node node : graph.steps()) {
            Address address = node.step().address();
            if (address.kind().equals(kind) && sort.test(node.step())) {
                stretches.merge(address, new Stretch(node, node), (begun, _) -> new Stretch(begun.first(), node));
            }
        }
        return List.copyOf(stretches.values());
    }

    /** Returns the addresses of the resources that have a step of the given type. */
    static SortedSet<Address> having(StepGraph graph, Class<? extends Step> act) {
        TreeSet<Address> addresses = new TreeSet<>();
        graph.steps().stream()
                .filter(node -> act.isInstance(node.step()))
                .forEach(node -> addresses.add(node.step().address()));
        return addresses;
    }

    /** Returns the nodes that are promoted to manager or join as managers. */
    static Set<Address> coming(StepGraph graph) {
        TreeSet<Address> coming = new TreeSet<>();
        for (Node node : graph.steps()) {
            Step step = node.step();
            boolean manager = step instanceof PromoteNode
                    || (step instanceof JoinNode join
                            && Values.textOf(join.spec(), "role")
                                    .filter("manager"::equals)
                                    .isPresent());
            if (manager) {
                coming.add(step.address());
            }
        }
        return coming;
    }

    /**
     * Returns the nodes that are removed from the swarm, including those whose failed join is cleaned up without a new
     * join.
     */
    static SortedSet<Address> leaving(StepGraph graph) {
        SortedSet<Address> leaving = having(graph, RemoveBrokenJoin.class);
        leaving.removeAll(having(graph, JoinNode.class));
        leaving.addAll(having(graph, RemoveNode.class));
        return leaving;
    }

    /**
     * Returns whether the plan reboots a running host. The step that waits for the host is recognized by the name that
     * it has in saved plans. A host that was not ready has that step too, but does not count because it was not in
     * service.
     */
    static boolean startsAgain(StepGraph graph, PlanContext planned, Address host) {
        return planned.change(host) instanceof Change.Update update
                && update.differences().stream().noneMatch(each -> each.path().equals("ready"))
                && graph.steps(host).stream().anyMatch(step -> step.id().endsWith("ReachHost"));
    }

    /**
     * Returns whether a node's engine goes down without being drained and checked. This happens if the plan excludes
     * the node or was created without a refresh.
     */
    static boolean goesUnwatched(StepGraph graph, PlanContext planned, Address node) {
        boolean goes = EngineOutage.comes(planned, node) || startsAgain(graph, planned, node.as("host"));
        boolean stays = planned.change(node) instanceof Change.NoOp || planned.change(node) instanceof Change.Update;
        return goes && stays && graph.steps(node).stream().noneMatch(step -> step.step() instanceof CheckUpgraded);
    }

    private static List<Stretch> stretches(StepGraph graph, Predicate<Address> which, Predicate<Step> sort) {
        return stretches(graph, "node", step -> which.test(step.address()) && sort.test(step));
    }

    private static boolean takes(Step step) {
        return step instanceof DemoteNode
                || step instanceof DrainNode
                || step instanceof LeaveSwarm
                || step instanceof RemoveBrokenJoin
                || step instanceof RemoveNode;
    }

    private static boolean adds(Step step) {
        return step instanceof JoinNode
                || step instanceof IdentifyNode
                || step instanceof ApplyNodeSettings
                || step instanceof PromoteNode
                || step instanceof RenewAddresses;
    }
}
