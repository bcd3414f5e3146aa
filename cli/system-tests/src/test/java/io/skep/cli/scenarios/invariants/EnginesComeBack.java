package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.Disturbances;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import java.util.Optional;

/** One apply brings a frozen or stopped engine back, and a release beside it reaches every node. */
public final class EnginesComeBack implements Invariant {
    private boolean hasDeadEngine;

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) throws InterruptedException {
        Operation operation = result.operation();
        hasDeadEngine |= Disturbances.killsEngine(operation.verb());
        if (!hasDeadEngine || !operation.verb().equals("apply") || !operation.isUndisturbed()) {
            return Optional.empty();
        }
        hasDeadEngine = false;
        TrialResult demanding = result.requiringConvergence();
        Optional<String> failure = new GoalReached().findViolation(harness, demanding);
        return failure.isPresent() ? failure : new NothingMoreToDo().findViolation(harness, demanding);
    }
}
