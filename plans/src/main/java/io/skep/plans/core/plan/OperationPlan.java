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
 * Builds the plan for a command that acts on the swarm directly instead of applying the topology, such as draining a
 * node.
 *
 * <p>The plan has steps but no resource changes. Using a plan lets {@code ApplyOperation} lock the state, journal the
 * steps and report their progress as usual. The outputs that the steps return are saved in the state; the stored specs
 * stay unchanged.
 */
public final class OperationPlan {

    private OperationPlan() {}

    /** Returns a plan that runs the steps sequentially. */
    public static Plan of(State state, List<? extends Step> steps) {
        List<PlannedStep> planned = new ArrayList<>();
        SortedSet<String> predecessors = new TreeSet<>();
        for (Step step : steps) {
            String id = "operation/" + (planned.size() + 1);
            planned.add(new PlannedStep(
                    id, step, predecessors, /* completesChange= */ false, ResourceStatus.SETTLED, List.of()));
            predecessors = new TreeSet<>(List.of(id));
        }
        return new Plan(
                        state.topology(),
                        /* digest= */ "",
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
                        List.of())
                .withDeclaredEffects();
    }
}
