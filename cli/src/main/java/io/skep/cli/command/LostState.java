package io.skep.cli.command;

import io.skep.drivers.MarkedHosts;
import io.skep.plans.apply.Setting;
import io.skep.plans.resource.Owned;
import io.skep.plans.state.Journal;
import io.skep.plans.state.JournalEntry;
import io.skep.plans.state.Lock;
import io.skep.plans.state.Progress;
import io.skep.plans.state.Recorded;
import io.skep.plans.state.State;
import io.skep.plans.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A lost state as far as the marks of its hosts tell it. What is done to it is written nowhere: after a kill the hosts that are left tell what is
 * left to do.
 */
public record LostState(State state) implements StateStore {

    /** The state of this lineage that such hosts belong to. */
    public static LostState of(String topology, String lineage, List<MarkedHosts.Host> hosts) {
        State state = new State(lineage, 0, topology, new TreeMap<>(), new TreeMap<>());
        for (MarkedHosts.Host host : hosts) {
            Owned owned = host.owned();
            state = state.with(
                    new Recorded(owned.address(), owned.spec(), owned.outputs(), new TreeSet<>(), Progress.SETTLED, 0));
        }
        return new LostState(state);
    }

    /**
     * A setting in which this is the state. What drivers keep beside it, such as the key of their logins, is the topology's, whose own hosts may
     * need it: these hosts get a folder of their own.
     */
    public Setting in(Setting setting) {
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
    public Lock lock(String operation, Duration patience) {
        return () -> {};
    }
}
