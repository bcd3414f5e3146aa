package io.skep.plans.backends.local;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.ObjectName;
import io.skep.plans.core.store.SalvageResult;
import io.skep.plans.core.store.StateCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Stores a state in the {@code state} subdirectory of skep's data directory. If that is empty, {@link LayoutMigration} reads
 * the data directory itself.
 */
public final class LocalStateStore extends BackendStateStore {
    /** The number of snapshots to retain. */
    public static final int GENERATIONS = 10;

    /** How long the lock stays valid without a heartbeat. */
    public static final Duration LEASE = Duration.ofSeconds(60);

    private final Path directory;
    private final LayoutMigration legacyLayout;

    public LocalStateStore(Path directory, ResourceTypes types, Pace clock) {
        this(directory, types, clock, LEASE);
    }

    public LocalStateStore(Path directory, ResourceTypes types, Pace clock, Duration lease) {
        this(directory, new StateCodec(types), clock, lease);
    }

    public LocalStateStore(Path directory, StateCodec codec, Pace clock, Duration lease) {
        super(new LocalBackend(directory.resolve("state")), codec, clock, GENERATIONS, lease);
        this.directory = directory;
        this.legacyLayout = new LayoutMigration(directory, codec);
    }

    @Override
    protected Optional<State> loadLegacy() {
        return legacyLayout.load();
    }

    @Override
    protected SalvageResult salvageLegacy() {
        return legacyLayout.salvage();
    }

    @Override
    protected List<Backend> localCopies() {
        return LocalCopies.in(directory);
    }

    @Override
    public State create(String topology, String lineage) {
        State state = super.create(topology, lineage);
        legacyLayout.archive();
        return state;
    }

    @Override
    public Journal openJournal(State state, String topology, String planChecksum) {
        Journal journal = super.openJournal(state, topology, planChecksum);
        legacyLayout.archive();
        return journal;
    }

    @Override
    public State supersede(State state) {
        State next = super.supersede(state);
        legacyLayout.archive();
        return next;
    }

    /** Returns whether a workspace's directory holds a state, and not just what a lock or a migration left. */
    public static boolean exists(Path dataDirectory) {
        SortedSet<String> names = Files.isDirectory(dataDirectory.resolve("state"))
                ? new LocalBackend(dataDirectory.resolve("state")).names()
                : new TreeSet<>();
        return !ObjectName.SNAPSHOT.numbersIn(names).isEmpty()
                || !ObjectName.JOURNAL.numbersIn(names).isEmpty()
                || LayoutMigration.exists(dataDirectory);
    }
}
