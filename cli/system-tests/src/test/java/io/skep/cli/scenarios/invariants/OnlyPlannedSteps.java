package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.plan.graph.PlannedStep;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Guarantee 8: every executed step is in the plan. */
public final class OnlyPlannedSteps implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        Set<String> planned = result.plan().stream()
                .flatMap(plan -> plan.steps().stream())
                .map(PlannedStep::id)
                .collect(Collectors.toSet());
        return result.startedSteps().stream()
                .filter(step -> !planned.contains(step))
                .findFirst();
    }
}
