package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import java.util.Optional;

/** 13. No more nodes are out of service by skep's doing than the upgrade batch allows, unless the plan removes them for good. */
public final class WithinBatch implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return trial.misdeeds().stream()
                .filter(each -> each.startsWith("WithinBatch"))
                .findFirst();
    }
}
