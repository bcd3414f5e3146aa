package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds, by their effects, the steps by which nodes and objects enter and leave the swarm, for the rules that order other steps around them. Note that the
 * type {@code Node} is a step in the plan's graph. A swarm node is identified by its {@code Address}.
 */
public final class Ordering {

    private static final Set<String> OBJECT_KINDS =
            Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.VOLUME, Kinds.SECRET, Kinds.CONFIG);

    private Ordering() {}

    /** A range of related steps of one resource, from the first to the last. */
    public record StepRange(Node first, Node last) {
        public Address address() {
            return first.step().address();
        }
    }

    /**
     * Returns, for each matching node, the range of steps that join, promote and configure it, including those that
     * follow a join.
     */
    public static List<StepRange> additions(StepGraph graph, Predicate<Address> nodeFilter) {
        return ranges(graph, nodeFilter, step -> isAdditionStep(graph, step));
    }

    /** Returns, for each matching node, the range of steps that remove or demote it. */
    public static List<StepRange> removals(StepGraph graph, Predicate<Address> nodeFilter) {
        return ranges(graph, nodeFilter, step -> isRemovalStep(graph, step));
    }

    /** Returns, for each node, the range of its steps that match the filter. */
    private static List<StepRange> ranges(StepGraph graph, Predicate<Address> nodeFilter, Predicate<Node> stepFilter) {
        SortedMap<Address, StepRange> ranges = new TreeMap<>();
        for (Node node : graph.steps()) {
            Address address = node.step().address();
            if (address.is(Kinds.NODE) && nodeFilter.test(address) && stepFilter.test(node)) {
                ranges.merge(
                        address, new StepRange(node, node), (existing, _) -> new StepRange(existing.first(), node));
            }
        }
        return List.copyOf(ranges.values());
    }

    public static List<Node> stepsOf(StepGraph graph, Class<? extends Step> stepType) {
        return graph.steps().stream()
                .filter(node -> stepType.isInstance(node.step()))
                .toList();
    }

    public static List<Node> stepsWith(StepGraph graph, Class<? extends Effect> effect) {
        return graph.steps().stream().filter(step -> step.has(effect)).toList();
    }

    /** Returns the nodes that have a step with the given effect. */
    public static SortedSet<Address> nodesWith(StepGraph graph, Class<? extends Effect> effect) {
        return stepsWith(graph, effect).stream()
                .map(step -> step.step().address())
                .filter(address -> address.is(Kinds.NODE))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the nodes that are promoted to manager or join as managers. */
    public static Set<Address> addedManagers(StepGraph graph) {
        SortedSet<Address> managers = nodesWith(graph, Effect.PromotesNode.class);
        for (Node step : graph.steps()) {
            Address node = step.step().address();
            if (step.effects().contains(new Effect.JoinsSwarm(node, /* manager= */ true))) {
                managers.add(node);
            }
        }
        return managers;
    }

    /**
     * Returns the nodes that are removed from the swarm, including those whose failed join is cleaned up without a new
     * join.
     */
    public static SortedSet<Address> leavingNodes(StepGraph graph) {
        SortedSet<Address> leaving = nodesWith(graph, Effect.RemovesObject.class);
        leaving.removeAll(nodesWith(graph, Effect.JoinsSwarm.class));
        leaving.addAll(nodesWith(graph, Effect.EndsMembership.class));
        return leaving;
    }

    /** Returns whether a step removes a service, a network, a volume, a secret or a config, or takes the users off a deposed one. */
    public static boolean removesFromSwarm(StepGraph graph, PlanContext context, Node step) {
        Address object = step.step().address();
        if (!OBJECT_KINDS.contains(object.kind())) {
            return false;
        }
        // The step that completes a new object removes something only to make room for it, or to undo its own work.
        boolean completesObject = context.change(object).builds()
                && graph.steps(object).getLast().id().equals(step.id());
        // A release removes only what was kept for the rollback of an earlier one.
        boolean isRelease = object.is(Kinds.SERVICE) && context.change(object) instanceof Change.Update;
        return step.isLoss()
                || step.removesService()
                || (step.has(Effect.RemovesObject.class) && !completesObject && !isRelease)
                || (step.has(Effect.InterruptsUsers.class) && object.isDeposed());
    }

    private static boolean isRemovalStep(StepGraph graph, Node step) {
        return step.has(Effect.DemotesNode.class)
                || step.drainsForDeparture()
                || step.has(Effect.EndsMembership.class)
                || step.has(Effect.RemovesObject.class)
                || (step.has(Effect.AnnouncesDrain.class) && departs(graph, step));
    }

    /** A replaced node's {@code after_return} hook counts, but not the wait for its tasks, which a rollout may have to fix. */
    private static boolean isAdditionStep(StepGraph graph, Node step) {
        return step.has(Effect.JoinsSwarm.class)
                || step.has(Effect.PromotesNode.class)
                || step.has(Effect.UpdatesNode.class)
                || (step.has(Effect.ReturnsNode.class) && step.step() instanceof RunHook && departs(graph, step));
    }

    /** Returns whether the plan takes a step's node out of the swarm. */
    private static boolean departs(StepGraph graph, Node step) {
        return graph.steps(step.step().address()).stream().anyMatch(Node::drainsForDeparture);
    }
}
