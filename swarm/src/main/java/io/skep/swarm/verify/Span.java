package io.skep.swarm.verify;

import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The steps during which one node is down or changes its role, as {@link GraphCheck} finds them in a finished graph.
 *
 * @param cause the effect that begins the span, such as a drain or a demotion
 * @param beforeStart tests whether {@code start} waits for a given step
 */
record Span(Address node, Effect cause, Node start, Node end, Predicate<Node> beforeStart) {

    static Span of(StepGraph graph, Address node, Effect cause, Node start, Node end) {
        return new Span(node, cause, start, end, graph.awaitedBy(List.of(start)));
    }

    /** Returns whether this starts only after another has ended, however the executor interleaves the steps. */
    boolean follows(Span other) {
        return beforeStart.test(other.end);
    }

    /**
     * Returns the spans in which a node goes down and comes back. A drain's span lasts until the node has returned, and
     * includes the restarts in between. A restart without a drain is a span of one step.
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
