package io.skep.cli.scenarios.invariants;

import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.apply.ApplyResult;
import java.util.Optional;

/** Guarantee 5: once the faults have stopped, running apply again converges without manual repairs. */
public final class GoalReached implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, SimulationHarness.RunResult result) {
        return result.mustConverge() && !result.isComplete() ? Optional.of(describeFailure(result)) : Optional.empty();
    }

    static String describeFailure(SimulationHarness.RunResult result) {
        return "plan diagnostics: " + result.planDiagnostics() + ", failed steps: "
                + result.applyResult().map(ApplyResult::failed) + ", exception: " + result.failure();
    }
}
