package io.skep.cli.simulated.promises;

import io.skep.cli.simulation.Trial;
import io.skep.plans.core.state.State;
import java.util.Optional;

/** Guarantee 1: the state is readable and keeps its lineage, and its serial never decreases. */
public final class StateWhole implements Promise {

    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) {
        Optional<State> after = trial.store().load();
        if (ending.before().isPresent() && after.isEmpty()) {
            return Optional.of("the state no longer exists");
        }
        boolean grown = after.isEmpty()
                || (after.get().lineage().equals(Trial.LINEAGE)
                        && after.get().serial()
                                >= ending.before().map(State::serial).orElse(0L));
        return grown ? Optional.empty() : Optional.of("the state changed from " + ending.before() + " to " + after);
    }
}
