package io.skep.plans.backends.local;

import io.skep.plans.apply.Pace;
import io.skep.plans.backends.remote.BackendType.Asked;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.SalvageResult;
import io.skep.plans.core.store.StateCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Stores a state in the {@code state} subdirectory of skep's data directory. If that is empty, it reads a state in
 * format 1 from the data directory itself. The first write replaces the format 1 snapshot with a notice that an older
 * skep rejects.
 */
public final class LocalStateStore extends BackendStateStore {
    /** The number of snapshots to retain. */
    public static final int GENERATIONS = 10;

    /** How long the lock stays valid without a heartbeat. */
    public static final Duration LEASE = Duration.ofSeconds(60);

    private final LayoutV1 formatOne;

    public LocalStateStore(Path folder, ResourceTypes types, Pace pace) {
        this(folder, types, pace, LEASE);
    }

    public LocalStateStore(Path folder, ResourceTypes types, Pace pace, Duration lease) {
        this(folder, new StateCodec(types), pace, lease);
    }

    public LocalStateStore(Path folder, StateCodec texts, Pace pace, Duration lease) {
        super(new LocalBackend(folder.resolve("state")), texts, pace, GENERATIONS, lease);
        this.formatOne = new LayoutV1(folder, texts);
    }

    @Override
    protected Optional<State> earlier() {
        return formatOne.state();
    }

    @Override
    protected SalvageResult earlierSalvaged() {
        return formatOne.salvaged();
    }

    @Override
    public State begin(String topology, String lineage) {
        State state = super.begin(topology, lineage);
        formatOne.replace();
        return state;
    }

    @Override
    public Journal open(State state, String topology, String plan) {
        Journal journal = super.open(state, topology, plan);
        formatOne.replace();
        return journal;
    }

    @Override
    public State supersede(State state) {
        State next = super.supersede(state);
        formatOne.replace();
        return next;
    }

    /** Returns whether a workspace's directory holds a state. */
    public static boolean exists(Path ownFolder) {
        return Files.exists(ownFolder.resolve("state")) || Files.exists(ownFolder.resolve("state.json"));
    }
}
