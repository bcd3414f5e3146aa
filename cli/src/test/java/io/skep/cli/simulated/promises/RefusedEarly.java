package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.apply.ApplyResult;
import java.util.List;
import java.util.Optional;

/** 14. What can be known to fail is refused before the first node is drained. Where nothing has gone wrong by chance, every failure could be known. */
public final class RefusedEarly implements Promise {
    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return trial.calm() && !ending.complete()
                ? ending.begun().stream()
                        .filter(step -> step.endsWith("MakeWay") || step.endsWith("DrainNode"))
                        .findFirst()
                        .map(step -> step + " began, and then the apply failed: "
                                + ending.outcome().map(ApplyResult::failed).orElse(List.of()))
                : Optional.empty();
    }
}
