package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.apply.ApplyResult;
import java.util.Optional;

/** Guarantee 5: once the faults have stopped, running apply again converges without manual repairs. */
public final class GoalReached implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return ending.goal() && !ending.complete()
                ? Optional.of("plan diagnostics: " + ending.refusal() + ", failed steps: " + ending.outcome().map(ApplyResult::failed) + ", exception: " + ending.failure())
                : Optional.empty();
    }
}
