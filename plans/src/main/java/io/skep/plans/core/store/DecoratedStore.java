package io.skep.plans.core.store;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A state store that delegates to another, and may rewrite loaded states or skip the lock. */
public record DecoratedStore(StateStore store, UnaryOperator<State> onLoad, boolean locks) implements StateStore {

    /** Returns a store that rewrites the local file paths in each loaded state for the current user. */
    public static StateStore localized(StateStore store, UnaryOperator<State> localize) {
        return new DecoratedStore(store, localize, /* locks= */ true);
    }

    /** Returns a store that never locks, for {@code -lock=false}. */
    public static StateStore unlocked(StateStore store) {
        return new DecoratedStore(store, UnaryOperator.identity(), /* locks= */ false);
    }

    @Override
    public Optional<State> load() {
        return store.load().map(onLoad);
    }

    @Override
    public List<Diagnostic> warnings() {
        return store.warnings();
    }

    @Override
    public List<RunRecord> latestRuns(int limit) throws InterruptedException {
        return store.latestRuns(limit);
    }

    @Override
    public void recallDigests(Collection<Resource> resources) {
        store.recallDigests(resources);
    }

    @Override
    public void saveDigests(String lineage, Collection<Resource> resources, boolean isApplied) {
        store.saveDigests(lineage, resources, isApplied);
    }

    @Override
    public void requestCleanup() {
        store.requestCleanup();
    }

    @Override
    public boolean needsCleanup() {
        return store.needsCleanup();
    }

    @Override
    public List<String> cleanGenerations(State current, StateFilter filter) {
        return store.cleanGenerations(current, filter);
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
    public StateLock lock(String operation, Duration timeout) throws InterruptedException {
        return locks ? store.lock(operation, timeout) : () -> {};
    }
}
