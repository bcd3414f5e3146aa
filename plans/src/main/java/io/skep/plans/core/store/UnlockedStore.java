package io.skep.plans.core.store;

import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A state store that never locks, for {@code -lock=false}. */
public record UnlockedStore(StateStore store) implements StateStore {
    @Override
    public Optional<State> load() {
        return store.load();
    }

    @Override
    public List<String> warnings() {
        return store.warnings();
    }

    @Override
    public State create(String topology, String lineage) {
        return store.create(topology, lineage);
    }

    @Override
    public Journal openJournal(State state, String topology, String plan) {
        return store.openJournal(state, topology, plan);
    }

    @Override
    public State replace(State before, State after) {
        return store.replace(before, after);
    }

    @Override
    public StateLock lock(String operation, Duration timeout) {
        return () -> {};
    }
}
