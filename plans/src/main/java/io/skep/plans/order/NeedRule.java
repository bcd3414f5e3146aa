package io.skep.plans.order;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/** A rule whose edges a step needs in order to work at all. It runs before every rule that prefers an edge. */
public interface NeedRule extends OrderRule {

    /** Adds the edges. Returns errors that explain a conflict, and warnings. */
    List<Diagnostic> require(RequiredOrder order, PlanContext context);

    @Override
    default Stage stage() {
        return Stage.NEEDS;
    }

    @Override
    default List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        return require(new RequiredOrder(graph), context);
    }
}
