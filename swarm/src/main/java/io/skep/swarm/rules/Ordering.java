package io.skep.swarm.rules;

import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hook.HookEvent;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.NodeSpec;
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
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the steps by which swarm nodes join and leave, for the rules that order other steps around them. Note that the
 * type {@code Node} is a step in the plan's graph. A swarm node is identified by its {@code Address}.
 */
final class Ordering {

    private Ordering() {}

    /** A range of related steps of one resource, from the first to the last. */
    record StepRange(Node first, Node last) {
        Address address() {
            return first.step().address();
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
    private static List<StepRange> ranges(StepGraph graph, Predicate<Step> stepFilter) {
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

    private static boolean isBeforeDrain(Step step) {
        return step instanceof RunHook hook && hook.isFor(HookEvent.BEFORE_DRAIN);
    }
}
