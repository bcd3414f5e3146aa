package io.skep.cli.session;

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
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A lost state as far as the marks of its hosts tell it. What is done to it is written nowhere: after a kill the hosts that are left tell what is
 * left to do.
 */
public record OrphanStateStore(State state) implements StateStore {

    /** The state of this lineage that such hosts belong to. */
    public static OrphanStateStore of(String topology, String lineage, List<TaggedHosts.Host> hosts) {
        State state = new State(lineage, 0, topology, new TreeMap<>(), new TreeMap<>());
        for (TaggedHosts.Host host : hosts) {
            OwnedResource owned = host.owned();
            state = state.with(
                    new ResourceState(owned.address(), owned.spec(), owned.outputs(), new TreeSet<>(), ResourceStatus.SETTLED, 0));
        }
        return new OrphanStateStore(state);
    }

    /**
     * A setting in which this is the state. What drivers keep beside it, such as the key of their logins, is the topology's, whose own hosts may
     * need it: these hosts get a folder of their own.
     */
    public OperationContext in(OperationContext setting) {
        return setting.keptIn(this, setting.ownFolder().resolve("lost").resolve(state.lineage()));
    }

    @Override
    public Optional<State> load() {
        return Optional.of(state);
    }

    @Override
    public State begin(String topology, String lineage) {
        return state;
    }

    @Override
    public Journal open(State before, String topology, String plan) {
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
    public StateLock lock(String operation, Duration patience) {
        return () -> {};
    }
}
