package io.skep.plans.core.model.order;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/** A rule that orders nothing: it warns about a plan, or rejects it. */
public interface PlanCheck extends OrderRule {

    /** Returns errors, which reject the plan, and warnings. */
    List<Diagnostic> check(PlanContext context);

    @Override
    default Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    default List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        return check(context);
    }
}
