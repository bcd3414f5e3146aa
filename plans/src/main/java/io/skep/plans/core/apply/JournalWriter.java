package io.skep.plans.core.apply;

import io.skep.plans.concurrent.Readings;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.release.ReleaseJournal;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Appends entries to the journal and maintains the state that results from them. An entry affects the state only once
 * it is durable.
 *
 * <p>Entries that arrive during a write are batched into the next write, because syncing to disk is the slow part.
 * After a write fails, the apply must not continue, so every later append or flush throws. Thread-safe.
 */
final class JournalWriter implements ReleaseJournal {
    private final Journal journal;
    private final StateBuilder stateBuilder;
    private final Readings shared = new Readings();
    /**
     * The thread that holds this lock writes all pending entries. It must be acquired before this object's monitor,
     * never while holding the monitor.
     */
    private final ReentrantLock writeLock = new ReentrantLock();

    private Batch pending = new Batch();
    private Optional<Throwable> writeFailure = Optional.empty();

    /** Entries that are written together. */
    private static final class Batch {
        private final List<JournalEntry> entries = new ArrayList<>();
        private boolean durable;
    }

    /** Thrown when the journal cannot be written; the cause gives the reason. */
    static final class WriteException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WriteException(Throwable cause) {
            super(cause);
            this.cause = cause;
        }

        private final Throwable cause;

        /**
         * Returns the cause as an unchecked exception to rethrow, or throws it if it is an {@link Error}. Changes that
         * could not be journaled are found by the next plan's refresh.
         */
        RuntimeException unwrap() {
            if (cause instanceof Error error) {
                throw error;
            }
            return cause instanceof RuntimeException failure ? failure : new IllegalStateException(cause);
        }
    }

    JournalWriter(Journal journal, State state, String topology) {
        this.journal = journal;
        this.stateBuilder = new StateBuilder(state.withHeader(state.lineage(), journal.serial(), topology));
    }

    /** Appends the entries in order and blocks until they are durable and reflected in the state. */
    void append(List<JournalEntry> entries) {
        Batch batch = addToBatch(entries);
        writeLock.lock();
        try {
            if (!batch.durable) {
                write(batch);
            }
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Queues the entries for the next append or {@link #flush}. This lets the end of one step share a write with the
     * start of the next.
     */
    void enqueue(List<JournalEntry> entries) {
        addToBatch(entries);
    }

    /** Blocks until all queued entries are durable and reflected in the state. */
    void flush() {
        if (hasPending()) {
            append(List.of());
        }
    }

    /** Notes for the history which image a service got. It writes nothing. */
    void noteImage(Address service, String image) {
        journal.reportImage(service, image);
    }

    private synchronized boolean hasPending() {
        throwIfFailed();
        return !pending.entries.isEmpty();
    }

    private synchronized Batch addToBatch(List<JournalEntry> entries) {
        throwIfFailed();
        pending.entries.addAll(entries);
        return pending;
    }

    /** Closes the batch to new entries, writes it and applies it to the state. */
    private void write(Batch batch) {
        closeBatch(batch);
        try {
            journal.append(batch.entries);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
        commit(batch);
    }

    private synchronized void closeBatch(Batch batch) {
        throwIfFailed();
        if (batch == pending) {
            pending = new Batch();
        }
    }

    /** Throws if an earlier write failed. Must be called while holding the monitor. */
    private void throwIfFailed() {
        writeFailure.ifPresent(cause -> {
            throw new WriteException(cause);
        });
    }

    private synchronized void fail(Throwable e) {
        writeFailure = Optional.of(e);
        throw new WriteException(e);
    }

    private synchronized void commit(Batch batch) {
        batch.entries.forEach(entry -> stateBuilder.apply(journal.serial(), entry));
        batch.durable = true;
    }

    synchronized Optional<ResourceState> resourceState(Address address) {
        return stateBuilder.resource(address);
    }

    @Override
    public synchronized SortedMap<String, ReleaseRecord> records() {
        return stateBuilder.writtenReleases();
    }

    @Override
    public void write(String subject, ReleaseRecord record) {
        append(List.of(new JournalEntry.Released(subject, record)));
    }

    @Override
    public void restored(Address service) {
        enqueue(List.of(new JournalEntry.Restored(service)));
    }

    @Override
    public Readings shared() {
        return shared;
    }

    synchronized State state() {
        return stateBuilder.build();
    }
}
