package io.skep.drivers.host.orphan;

import io.skep.drivers.host.TaggedHosts;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * An in-memory store for a lost state, reconstructed from the tags on that state's hosts. Changes are never persisted.
 * If the run is killed, the next run reconstructs the state from the hosts that remain.
 */
public record OrphanStateStore(State state) implements StateStore {

    /** Creates a store whose state has the given lineage and contains the given hosts. */
    public static OrphanStateStore of(String topology, String lineage, List<TaggedHosts.TaggedHost> hosts) {
        State state = State.empty(lineage, topology);
        for (TaggedHosts.TaggedHost host : hosts) {
            OwnedResource owned = host.toOwnedResource();
            state = state.with(new ResourceState(
                    owned.address(), owned.spec(), owned.outputs(), new TreeSet<>(), ResourceStatus.SETTLED, 0));
        }
        return new OrphanStateStore(state);
    }

    /**
     * Returns a context that uses this store and a data directory of its own. This keeps drivers from deleting files in
     * the topology's data directory, such as SSH keys, that the hosts of the current state may still need.
     */
    public OperationContext applyTo(OperationContext context) {
        return context.withStore(this, context.dataDirectory().resolve("lost").resolve(state.lineage()));
    }

    @Override
    public Optional<State> load() {
        return Optional.of(state);
    }

    @Override
    public State create(String topology, String lineage) {
        return state;
    }

    @Override
    public Journal openJournal(State before, String topology, String plan) {
        return new Journal() {
            @Override
            public long serial() {
                return before.serial() + 1;
            }

            @Override
            public void append(List<JournalEntry> entries) {}

            @Override
            public void close(State after) {}
        };
    }

    @Override
    public State replace(State before, State after) {
        return after;
    }

    @Override
    public StateLock lock(String operation, Duration timeout) {
        return () -> {};
    }
}
