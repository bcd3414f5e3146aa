package io.skep.plans.order;

import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.resource.Address;
import java.util.List;

/** The steps of a plan as a {@link NeedRule} gets them. It can require an edge, and has no way to only prefer one. */
public final class RequiredOrder {

    private final StepGraph graph;

    RequiredOrder(StepGraph graph) {
        this.graph = graph;
    }

    public List<Node> steps() {
        return graph.steps();
    }

    /** Returns the steps of one resource, in order. */
    public List<Node> steps(Address address) {
        return graph.steps(address);
    }

    /**
     * Makes {@code later} start only after {@code earlier} has completed. If that is impossible, the planner refuses the
     * plan. The result is then false, so that the rule can give a better error than the planner's.
     */
    public boolean require(Node later, Node earlier) {
        graph.require(later, earlier);
        return graph.comesAfter(later, earlier);
    }

    StepGraph graph() {
        return graph;
    }
}
