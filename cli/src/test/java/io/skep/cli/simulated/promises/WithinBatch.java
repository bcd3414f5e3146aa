package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import java.util.Optional;

/**
 * Guarantee 13: skep takes no more nodes out of service than the upgrade batch allows, unless the plan removes them
 * permanently.
 */
public final class WithinBatch implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return trial.misdeeds().stream()
                .filter(each -> each.startsWith("WithinBatch"))
                .findFirst();
    }
}
