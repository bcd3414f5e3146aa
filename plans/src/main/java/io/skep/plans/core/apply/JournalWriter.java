package io.skep.plans.core.apply;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Appends entries to the journal and maintains the state that results from them. An entry affects the state only once
 * it is durable.
 *
 * <p>Entries that arrive during a write are batched into the next write, because syncing to disk is the slow part.
 * After a write fails, the apply must not continue, so every later append or flush throws. Thread-safe.
 */
final class JournalWriter {
    private final Journal journal;
    private final StateBuilder ledger;
    /**
     * The thread that holds this lock writes all pending entries. Acquired before the monitor, never while holding it.
     */
    private final ReentrantLock turn = new ReentrantLock();

    private Batch waiting = new Batch();
    private Optional<Throwable> broken = Optional.empty();

    /** Entries that are written together. */
    private static final class Batch {
        private final List<JournalEntry> entries = new ArrayList<>();
        private boolean durable;
    }

    /** Thrown when the journal cannot be written; the cause gives the reason. */
    static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Broken(Throwable cause) {
            super(cause);
            this.cause = cause;
        }

        private final Throwable cause;

        /**
         * Returns the cause for the operation's caller to throw, or throws it if it is an {@link Error}. The next
         * plan's refresh finds whatever is missing from the journal.
         */
        RuntimeException failure() {
            if (cause instanceof Error error) {
                throw error;
            }
            return cause instanceof RuntimeException failure ? failure : new IllegalStateException(cause);
        }
    }

    JournalWriter(Journal journal, State state, String topology) {
        this.journal = journal;
        this.ledger =
                new StateBuilder(new State(state.lineage(), journal.serial(), topology, state.resources(), state.outputs()));
    }

    /** Appends the entries in order and blocks until they are durable and reflected in the state. */
    void enter(List<JournalEntry> entries) {
        Batch batch = join(entries);
        turn.lock();
        try {
            if (!batch.durable) {
                write(batch);
            }
        } finally {
            turn.unlock();
        }
    }

    /**
     * Queues the entries for the next append or {@link #settle}. This lets the end of one step share a write with the
     * start of the next.
     */
    void enterLater(List<JournalEntry> entries) {
        join(entries);
    }

    /** Blocks until all queued entries are durable and reflected in the state. */
    void settle() {
        if (isWaiting()) {
            enter(List.of());
        }
    }

    private synchronized boolean isWaiting() {
        refuseBroken();
        return !waiting.entries.isEmpty();
    }

    private synchronized Batch join(List<JournalEntry> entries) {
        refuseBroken();
        waiting.entries.addAll(entries);
        return waiting;
    }

    /** Closes the batch to new entries, writes it and applies it to the state. */
    private void write(Batch batch) {
        close(batch);
        try {
            journal.append(batch.entries);
        } catch (RuntimeException | Error failed) {
            fail(failed);
        }
        count(batch);
    }

    private synchronized void close(Batch batch) {
        refuseBroken();
        if (batch == waiting) {
            waiting = new Batch();
        }
    }

    /** Throws if an earlier write failed. Must be called while holding the monitor. */
    private void refuseBroken() {
        broken.ifPresent(cause -> {
            throw new Broken(cause);
        });
    }

    private synchronized void fail(Throwable failed) {
        broken = Optional.of(failed);
        throw new Broken(failed);
    }

    private synchronized void count(Batch batch) {
        batch.entries.forEach(entry -> ledger.enter(journal.serial(), entry));
        batch.durable = true;
    }

    synchronized Optional<ResourceState> recorded(Address address) {
        return ledger.recorded(address);
    }

    synchronized State state() {
        return ledger.state();
    }
}
