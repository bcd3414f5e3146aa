package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.state.State;
import java.util.Optional;

/**
 * Guarantee 9: only the process that holds the state lock changes a host, and no other process has written the state
 * since its plan was created.
 */
public final class OneActor implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        long serial = ending.before().map(State::serial).orElse(0L);
        if (ending.outcome().isPresent() && ending.plan().orElseThrow().serial() != serial) {
            return Optional.of("a stale plan was applied to the state with serial " + serial);
        }
        return trial.misdeeds().stream()
                .filter(each -> each.startsWith("SingleWriter"))
                .findFirst();
    }
}
