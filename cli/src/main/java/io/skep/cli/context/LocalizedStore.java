package io.skep.cli.context;

import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A state store that rewrites the local file paths in each loaded state for the current user. All other operations are
 * delegated unchanged.
 */
public record LocalizedStore(StateStore store, UnaryOperator<State> localize) implements StateStore {
    @Override
    public Optional<State> load() {
        return store.load().map(localize);
    }

    @Override
    public List<String> remarks() {
        return store.remarks();
    }

    @Override
    public State begin(String topology, String lineage) {
        return store.begin(topology, lineage);
    }

    @Override
    public Journal open(State state, String topology, String plan) {
        return store.open(state, topology, plan);
    }

    @Override
    public State replace(State before, State after) {
        return store.replace(before, after);
    }

    @Override
    public StateLock lock(String operation, Duration patience) throws InterruptedException {
        return store.lock(operation, patience);
    }
}
