package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.NodeSpec;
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
    record StepRange(Node first, Node last) {
        Address address() {
            return first.step().address();
        }
    }

    /** Makes {@code later} depend on {@code earlier}, unless the graph already orders them the other way. */
    static void order(StepGraph graph, Node earlier, Node later) {
        if (!earlier.equals(later) && !graph.comesAfter(/* later= */ earlier, /* earlier= */ later)) {
            graph.orderAfter(later, earlier);
        }
    }

    /**
     * Makes each range start after all preceding ranges have ended. Every pair is ordered, not only neighbors: if an
     * existing dependency moves a range (such as a canary) forward, the ranges on either side of it must still be
     * ordered.
     */
    static void chain(StepGraph graph, List<StepRange> ranges) {
        for (int index = 1; index < ranges.size(); index++) {
            Node first = ranges.get(index).first();
            for (StepRange earlier : ranges.subList(0, index).reversed()) {
                if (!graph.comesAfter(first, earlier.last())) {
                    order(graph, earlier.last(), first);
                }
            }
        }
    }

    /** Makes every later range start after all earlier ranges have ended. */
    static void order(StepGraph graph, List<StepRange> earlier, List<StepRange> later) {
        for (StepRange before : earlier) {
            for (StepRange after : later) {
                order(graph, before.last(), after.first());
            }
        }
    }

    /**
     * Returns, for each matching node, the range of steps that join, promote and configure it, including those that
     * follow a join.
     */
    static List<StepRange> additions(StepGraph graph, Predicate<Address> nodeFilter) {
        return ranges(graph, nodeFilter, Ordering::isAdditionStep);
    }

    /** Returns, for each matching node, the range of steps that remove or demote it. */
    static List<StepRange> removals(StepGraph graph, Predicate<Address> nodeFilter) {
        return ranges(graph, nodeFilter, Ordering::isRemovalStep);
    }

    /** Returns, for each node, the range of its steps that match the filter. */
    static List<StepRange> ranges(StepGraph graph, Predicate<Step> stepFilter) {
        SortedMap<Address, StepRange> ranges = new TreeMap<>();
        for (Node node : graph.steps()) {
            Address address = node.step().address();
            if (address.is(Kinds.NODE) && stepFilter.test(node.step())) {
                ranges.merge(
                        address, new StepRange(node, node), (existing, _) -> new StepRange(existing.first(), node));
            }
        }
        return List.copyOf(ranges.values());
    }

    static List<Node> stepsOf(StepGraph graph, Class<? extends Step> stepType) {
        return graph.steps().stream()
                .filter(node -> stepType.isInstance(node.step()))
                .toList();
    }

    /** Returns the addresses of the resources that have a step of the given type. */
    static SortedSet<Address> addressesWith(StepGraph graph, Class<? extends Step> stepType) {
        TreeSet<Address> addresses = new TreeSet<>();
        stepsOf(graph, stepType).forEach(node -> addresses.add(node.step().address()));
        return addresses;
    }

    /** Returns the nodes that are promoted to manager or join as managers. */
    static Set<Address> addedManagers(StepGraph graph) {
        TreeSet<Address> managers = new TreeSet<>();
        for (Node node : graph.steps()) {
            Step step = node.step();
            boolean manager = step instanceof PromoteNode
                    || (step instanceof JoinNode join
                            && NodeSpec.of(join.spec()).isManager());
            if (manager) {
                managers.add(step.address());
            }
        }
        return managers;
    }

    /**
     * Returns the nodes that are removed from the swarm, including those whose failed join is cleaned up without a new
     * join.
     */
    static SortedSet<Address> leavingNodes(StepGraph graph) {
        SortedSet<Address> leaving = addressesWith(graph, RemoveBrokenJoin.class);
        leaving.removeAll(addressesWith(graph, JoinNode.class));
        leaving.addAll(addressesWith(graph, RemoveNode.class));
        return leaving;
    }

    /**
     * Returns whether the plan reboots a running host. A reboot is recognized by the step that waits for the host.
     * A host that was not ready has that step too, but does not count because it was not in service.
     */
    static boolean reboots(StepGraph graph, PlanContext context, Address host) {
        return context.change(host) instanceof Change.Update update
                && update.differences().stream()
                        .noneMatch(difference -> difference.path().equals("ready"))
                && graph.steps(host).stream().anyMatch(step -> step.has(Effect.RestartsMachine.class));
    }

    /**
     * Returns whether a node's engine goes down without being drained and checked. This happens if the plan excludes
     * the node or was created without a refresh.
     */
    static boolean hasUnmonitoredOutage(StepGraph graph, PlanContext context, Address node) {
        boolean hasOutage = EngineOutage.isPlanned(context, node) || reboots(graph, context, node.host());
        boolean remainsInSwarm =
                context.change(node) instanceof Change.NoOp || context.change(node) instanceof Change.Update;
        return hasOutage
                && remainsInSwarm
                && graph.steps(node).stream().noneMatch(step -> step.step() instanceof CheckUpgraded);
    }

    private static List<StepRange> ranges(StepGraph graph, Predicate<Address> nodeFilter, Predicate<Step> stepFilter) {
        return ranges(graph, step -> nodeFilter.test(step.address()) && stepFilter.test(step));
    }

    private static boolean isRemovalStep(Step step) {
        return step instanceof DemoteNode
                || step instanceof DrainNode
                || step instanceof LeaveSwarm
                || step instanceof RemoveBrokenJoin
                || step instanceof RemoveNode
                || (isMembershipHook(step) && isBeforeDrain(step));
    }

    private static boolean isAdditionStep(Step step) {
        return step instanceof JoinNode
                || step instanceof IdentifyNode
                || step instanceof ApplyNodeSettings
                || step instanceof PromoteNode
                || step instanceof RenewAddresses
                || (isMembershipHook(step) && !isBeforeDrain(step));
    }

    /** Returns whether a step is a hook around a node that joins or leaves, rather than one that stays a member. */
    private static boolean isMembershipHook(Step step) {
        return step instanceof RunHook hook
                && Set.of(RunHook.CREATE, RunHook.REPLACE, RunHook.REMOVE).contains(hook.reason());
    }

    /** Returns whether a step is one of those that end a node's outage: its check, and the hooks that follow. */
    static boolean endsOutage(Step step) {
        return step instanceof CheckUpgraded || (step instanceof RunHook hook && hook.isFor(HookEvent.AFTER_RETURN));
    }

    private static boolean isBeforeDrain(Step step) {
        return step instanceof RunHook hook && hook.isFor(HookEvent.BEFORE_DRAIN);
    }
}
