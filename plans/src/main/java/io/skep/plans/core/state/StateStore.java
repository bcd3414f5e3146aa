package io.skep.plans.core.state;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Loads, changes and locks the state of one topology. Callers must hold the {@link StateLock} for every write.
 *
 * <p>The implementation has three layers. {@code StateCodec} converts snapshots, journal lines and lock records to and
 * from bytes, including checksums, format migrations and encryption. A {@code Backend} stores named objects without
 * interpreting them. {@code BackendStateStore} implements this interface on any backend: it decides which serial may be
 * written, what is replayed, how many generations are retained, and who holds the lock. A new storage location needs
 * only a new backend.
 */
public interface StateStore {

    /**
     * Loads the latest snapshot and replays the journals after it. Returns empty only if no state files exist.
     *
     * @throws io.skep.plans.failure.UserError if the state is damaged, truncated or written by a newer skep
     */
    Optional<State> load();

    /** Returns warnings for the user about problems that the last {@link #load} repaired. Usually empty. */
    default List<Diagnostic> warnings() {
        return List.of();
    }

    /** Returns the latest runs of the history, newest first. A store that keeps no history has none. */
    default List<RunRecord> latestRuns(int limit) throws InterruptedException {
        return List.of();
    }

    /** Spares this process the slow digests of those secrets in the resources that an earlier run has seen. */
    default void recallDigests(Collection<Resource> resources) {}

    /**
     * Stores what {@link #recallDigests} needs in later runs. Does nothing without the lock.
     *
     * @param isApplied whether the resources are about to be applied, and not only planned
     */
    default void saveDigests(String lineage, Collection<Resource> resources, boolean isApplied) {}

    /** Records that earlier generations hold secrets in clear, until {@link #cleanGenerations} has finished. */
    default void requestCleanup() {}

    /** Returns whether a run has requested a cleanup and not finished it. */
    default boolean needsCleanup() {
        return false;
    }

    /**
     * Passes the earlier snapshots, all journals and the local copies of the state through a filter.
     * Returns a sentence for each file that cannot be read.
     */
    default List<String> cleanGenerations(State current, StateFilter filter) {
        return List.of();
    }

    /** Creates, durably stores and returns an empty state. No state may exist yet. */
    State create(String topology, String lineage);

    /**
     * Opens the journal of a new apply, with the next serial. Fails if the stored state is no longer the given one.
     *
     * @param planChecksum the checksum of the plan to apply, as stored in its plan file
     */
    Journal openJournal(State state, String topology, String planChecksum);

    /**
     * Replaces the state outside an apply, as {@code state rm} does, and returns it with the next serial. Fails if the
     * stored state is no longer {@code before}.
     */
    State replace(State before, State after);

    /**
     * Acquires the state lock.
     *
     * @param operation the operation that needs the lock, such as {@code apply}
     * @param timeout how long to wait for the lock
     * @throws io.skep.plans.failure.StateLockedException if the lock is still held after the timeout
     */
    StateLock lock(String operation, Duration timeout) throws InterruptedException;
}
