package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import java.util.Optional;

/** Guarantee 4: the reachable managers have quorum at every moment. */
public final class QuorumHeld implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        return trial.misdeeds().stream()
                .filter(each -> each.startsWith("QuorumHeld"))
                .findFirst();
    }
}
