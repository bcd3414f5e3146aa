package io.skep.plans.core.plan;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Wraps an operation on existing resources in a plan without changes. Its steps are journaled and displayed like those
 * of any other plan. They leave the stored specs unchanged; only the outputs that they return are stored.
 */
public final class OperationPlan {

    private OperationPlan() {}

    /** Returns a plan that runs the steps sequentially. */
    public static Plan of(State state, List<? extends Step> steps) {
        List<PlannedStep> planned = new ArrayList<>();
        SortedSet<String> predecessors = new TreeSet<>();
        for (Step step : steps) {
            String id = "operation/" + (planned.size() + 1);
            planned.add(new PlannedStep(id, step, predecessors, false, ResourceStatus.SETTLED));
            predecessors = new TreeSet<>(List.of(id));
        }
        return new Plan(
                state.topology(),
                "",
                state.lineage(),
                state.serial(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                planned,
                new TreeMap<>(),
                state.outputs(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of());
    }
}
