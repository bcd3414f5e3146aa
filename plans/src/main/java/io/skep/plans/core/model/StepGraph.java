package io.skep.plans.core.model;

import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;

/** The steps of a plan and the edges that order them. Each {@link OrderRule} may add edges. */
public interface StepGraph {

    /** A step in the graph. Its {@code id} is unique in the plan and the same for the same inputs. */
    record Node(String id, Step step, List<Effect> effects) {

        public boolean has(Class<? extends Effect> type) {
            return effects.stream().anyMatch(type::isInstance);
        }

        public boolean isDisruptive() {
            return effects.stream().anyMatch(Effect::isDisruptive);
        }
    }

    /** Returns all steps, in the order in which they were added. */
    List<Node> steps();

    /** Returns the steps of one resource, in order. */
    List<Node> steps(Address address);

    /**
     * Adds an edge so that {@code later} starts only after {@code earlier} has completed. Throws if the edge would
     * create a cycle, which is a bug.
     */
    void orderAfter(Node later, Node earlier);

    /**
     * Orders each of the {@code later} steps after {@code earlier}. Skips any step for which that would create a cycle.
     */
    default void orderAllAfter(Collection<Node> later, Node earlier) {
        for (Node node : later) {
            if (!node.equals(earlier) && !comesAfter(/* later= */ earlier, /* earlier= */ node)) {
                orderAfter(node, earlier);
            }
        }
    }

    /** Returns steps that {@code later} comes after: at least those that it waits for directly. */
    default List<Node> predecessors(Node later) {
        return steps().stream().filter(earlier -> comesAfter(later, earlier)).toList();
    }

    /** Returns whether {@code later} is already ordered after {@code earlier}, directly or transitively. */
    boolean comesAfter(Node later, Node earlier);
}
