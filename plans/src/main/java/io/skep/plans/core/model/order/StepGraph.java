package io.skep.plans.core.model.order;

import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The steps of a plan and the edges that order them. Each {@link OrderRule} may add edges. An edge is required or preferred: a required
 * edge that would form a cycle refuses the plan, and a preferred one gives way to the edges that the graph has already.
 */
public interface StepGraph {

    /**
     * A step in the graph, not to be confused with a swarm node. Its {@code id} is unique in the plan and the same for
     * the same inputs.
     */
    record Node(String id, Step step, List<Effect> effects) {

        public boolean has(Class<? extends Effect> type) {
            return effects.stream().anyMatch(type::isInstance);
        }

        /** Returns whether the step drains a node that then leaves the swarm, for good or to join again. */
        public boolean drainsForDeparture() {
            return effects.stream()
                    .anyMatch(effect -> effect instanceof Effect.DrainsNode drain
                            && drain.purpose().isDeparture());
        }

        /** Returns whether the step removes a service, for good or to create it again. */
        public boolean removesService() {
            return effects.stream()
                    .anyMatch(effect -> effect instanceof Effect.StopsTasks stop
                            && stop.cause().removesService());
        }

        public boolean isDisruptive() {
            return effects.stream().anyMatch(Effect::isDisruptive);
        }

        public boolean isLoss() {
            return effects.stream().anyMatch(Effect::isLoss);
        }
    }

    /** Returns all steps, in the order in which they were added. */
    List<Node> steps();

    /** Returns the steps of one resource, in order. */
    List<Node> steps(Address address);

    /** Makes {@code later} start only after {@code earlier} has completed. If that is impossible, the planner refuses the plan. */
    void require(Node later, Node earlier);

    /**
     * Makes {@code later} start only after {@code earlier} has completed, unless that would form a cycle. Returns false
     * if the edge was left out for that reason. The two steps then run in the opposite order, never at once, so prefer an
     * edge only if the steps can work that way too.
     */
    boolean prefer(Node later, Node earlier);

    default void preferAll(Collection<Node> later, Node earlier) {
        later.forEach(node -> prefer(node, earlier));
    }

    /** Returns the steps that {@code later} waits for directly. The result may also include indirect predecessors. */
    default List<Node> predecessors(Node later) {
        return steps().stream().filter(earlier -> comesAfter(later, earlier)).toList();
    }

    /** Returns whether {@code later} is already ordered after {@code earlier}, directly or transitively. */
    boolean comesAfter(Node later, Node earlier);

    /**
     * Returns a predicate that accepts each step that at least one of the given steps comes after. It is cheaper than
     * repeated calls to {@link #comesAfter}, but does not see edges that are added after this call.
     */
    default Predicate<Node> awaitedBy(Collection<Node> later) {
        Set<String> awaited = steps().stream()
                .filter(earlier -> later.stream().anyMatch(node -> comesAfter(node, earlier)))
                .map(Node::id)
                .collect(Collectors.toSet());
        return node -> awaited.contains(node.id());
    }
}
