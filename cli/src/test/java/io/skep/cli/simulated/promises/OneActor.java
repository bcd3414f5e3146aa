package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.state.State;
import java.util.Optional;

/** 9. Whoever changes a host holds the lock, and so is alone; and nobody else has written the state since its plan was made. */
public final class OneActor implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        long serial = ending.before().map(State::serial).orElse(0L);
        if (ending.outcome().isPresent() && ending.plan().orElseThrow().serial() != serial) {
            return Optional.of("a plan of another serial than " + serial + " was applied");
        }
        return trial.misdeeds().stream()
                .filter(each -> each.startsWith("OneActor"))
                .findFirst();
    }
}
