package io.skep.swarm.node.verify;

import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The steps during which one swarm node is down or changes its role, as {@link GraphCheck} finds them in a finished
 * graph.
 *
 * <p>The type {@link Node} has nothing to do with the swarm: it is a step in the plan's graph. A swarm node is
 * identified by an {@link Address}.
 *
 * @param node the address of the swarm node
 * @param cause the effect that begins the span, such as a drain or a demotion
 * @param start the span's first step
 * @param end the span's last step
 * @param beforeStart tests whether {@code start} waits for a given step
 */
record Span(Address node, Effect cause, Node start, Node end, Predicate<Node> beforeStart) {

    static Span of(StepGraph graph, Address node, Effect cause, Node start, Node end) {
        return new Span(node, cause, start, end, graph.awaitedBy(List.of(start)));
    }

    /**
     * Returns whether this span starts only after the other one has ended, however the executor interleaves the steps.
     */
    boolean follows(Span other) {
        return beforeStart.test(other.end);
    }

    /**
     * Returns the spans in which a swarm node goes down and comes back. A drain's span lasts until the swarm node has
     * returned, and includes the restarts in between. A restart without a drain is a span of one step.
     */
    static List<Span> outages(StepGraph graph) {
        List<Span> outages = new ArrayList<>();
        Map<Address, Span> drains = new HashMap<>();
        for (Node step : graph.steps()) {
            for (Effect effect : step.effects()) {
                if (effect instanceof Effect.DrainsNode(Address node, DrainPurpose purpose)
                        && (purpose == DrainPurpose.RESTART || purpose == DrainPurpose.REPLACE)) {
                    outages.add(of(graph, node, effect, step, returnOf(graph, node)));
                    drains.put(node, outages.getLast());
                }
            }
        }
        for (Node step : graph.steps()) {
            for (Effect effect : step.effects()) {
                if (effect instanceof Effect.EngineDown) {
                    Address node = effect.subject().node();
                    Span drain = drains.get(node);
                    if (drain == null || !drain.contains(graph, step)) {
                        outages.add(of(graph, node, effect, step, step));
                    }
                }
            }
        }
        return outages;
    }

    /**
     * Returns the last step that reactivates the swarm node or joins it to the swarm. If there is none, returns its
     * last step.
     */
    private static Node returnOf(StepGraph graph, Address node) {
        List<Node> steps = graph.steps(node);
        return steps.reversed().stream()
                .filter(step -> step.has(Effect.ReturnsNode.class) || step.has(Effect.JoinsSwarm.class))
                .findFirst()
                .orElse(steps.getLast());
    }

    private boolean contains(StepGraph graph, Node step) {
        return graph.comesAfter(step, start) && graph.comesAfter(end, step);
    }
}
