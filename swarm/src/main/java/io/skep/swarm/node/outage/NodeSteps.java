package io.skep.swarm.node.outage;

import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of one swarm node in a plan, in order. The rules that order outages use it to find where a node leaves and
 * returns to service. Note that the type {@code Node} is a step in the plan's graph, not a swarm node.
 */
record NodeSteps(List<Node> all) {

    static NodeSteps of(StepGraph graph, Address node) {
        return new NodeSteps(graph.steps(node));
    }

    Optional<Node> first(Predicate<Node> test) {
        return all.stream().filter(test).findFirst();
    }

    Optional<Node> last(Predicate<Node> test) {
        return all.reversed().stream().filter(test).findFirst();
    }

    Optional<Node> firstWith(Class<? extends Effect> effect) {
        return first(step -> step.has(effect));
    }

    Optional<Node> lastWith(Class<? extends Effect> effect) {
        return last(step -> step.has(effect));
    }

    /** Returns the step after which a node that joins or returns is in service. The node must have steps. */
    Node backInService() {
        return last(step -> step.has(Effect.ReturnsNode.class) || step.has(Effect.UpdatesNode.class))
                .orElse(all.getLast());
    }

    /**
     * Returns whether a step drains a node for a restart, a replacement or a removal. A drain that only follows
     * {@code availability = "drain"} in the topology begins no {@link Turn}.
     */
    static boolean drainsForOutage(Node step) {
        return step.effects().stream()
                .anyMatch(effect ->
                        effect instanceof Effect.DrainsNode drain && drain.purpose() != DrainPurpose.AVAILABILITY);
    }
}
