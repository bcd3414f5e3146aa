package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.apply.ApplyResult;
import java.util.Optional;

/** 5. Once the world is calm, applying again reaches the goal with no hand work. */
public final class GoalReached implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return ending.goal() && !ending.complete()
                ? Optional.of("refused: " + ending.refusal() + ", failed: "
                        + ending.outcome().map(ApplyResult::failed) + ", " + ending.failure())
                : Optional.empty();
    }
}
