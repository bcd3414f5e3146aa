package io.skep.plans.core.model;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/**
 * Enforces one guarantee about the order of steps, such as keeping the quorum. The planner applies the rules in list
 * order, after it has added the edges that follow from dependencies. A rule may only add edges or reject the plan, and
 * must have no other side effects.
 */
public interface OrderRule {

    /** Adds edges to the graph. Returns errors, which reject the plan, and warnings. */
    List<Diagnostic> apply(StepGraph graph, PlanContext context);
}
