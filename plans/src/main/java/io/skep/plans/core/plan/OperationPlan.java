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
 * An operation on what is recorded, as a plan without changes: its steps are journaled and shown as those of any other plan, and
 * leave what is asked for as it is recorded; only what they learn is.
 */
public final class OperationPlan {

    private OperationPlan() {}

    /** The plan of steps that are done one after the other. */
    public static Plan of(State state, List<? extends Step> steps) {
        List<PlannedStep> planned = new ArrayList<>();
        SortedSet<String> before = new TreeSet<>();
        for (Step step : steps) {
            String id = "operation/" + (planned.size() + 1);
            planned.add(new PlannedStep(id, step, before, false, ResourceStatus.SETTLED));
            before = new TreeSet<>(List.of(id));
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
