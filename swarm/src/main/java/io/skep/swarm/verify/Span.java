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
import java.util.Optional;
import java.util.function.Predicate;

/** The steps from {@code start} to {@code end}, during which something happens to a node. */
record Span(Address node, Effect cause, Node start, Node end, Predicate<Node> beforeStart) {

    static Span of(StepGraph graph, Address node, Effect cause, Node start, Node end) {
        return new Span(node, cause, start, end, graph.awaitedBy(List.of(start)));
    }

    /** Returns whether this starts only after another has ended, however the executor interleaves the steps. */
    boolean follows(Span other) {
        return beforeStart.test(other.end);
    }

    /**
     * Returns the times for which nodes are down and then come back. A drain lasts until the node has returned, and includes the restarts
     * that follow it. A restart without a drain lasts for its own step.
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
                if (effect instanceof Effect.EngineDown
                        && !isWithin(
                                graph,
                                step,
                                Optional.ofNullable(drains.get(effect.subject().node())))) {
                    outages.add(of(graph, effect.subject().node(), effect, step, step));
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

    private static boolean isWithin(StepGraph graph, Node step, Optional<Span> drain) {
        return drain.filter(span -> graph.comesAfter(step, span.start) && graph.comesAfter(span.end, step))
                .isPresent();
    }
}
