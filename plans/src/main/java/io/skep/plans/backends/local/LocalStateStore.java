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
 * A state in the folder {@code state} of skep's own folder. In format 1 it was in the folder itself: that is read where nothing newer is
 * there, and replaced by a note that an older skep refuses.
 */
public final class LocalStateStore extends BackendStateStore {
    /** How many snapshots stay. */
    public static final int GENERATIONS = 10;

    /** How long a holder of the lock may stay silent. */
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
