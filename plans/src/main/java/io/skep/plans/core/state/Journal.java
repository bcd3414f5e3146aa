package io.skep.plans.core.state;

import io.skep.plans.resource.Address;
import java.util.List;

/**
 * The write-ahead log of one apply. An entry is durable when the call that appends it returns. A step starts only after
 * its {@link JournalEntry.Begun} entry is written, and its dependents only after its {@link JournalEntry.Done} entry.
 * After a write fails, every later call fails too.
 *
 * <p>Thread-safe.
 */
public interface Journal {

    /** Returns the state serial of this apply. */
    long serial();

    /** Tells the history what this run is going to change. A store that keeps no history ignores it. */
    default void announce(List<RunChange> planned) {}

    /** Tells the history what this run found when it read back. A store that keeps no history ignores it. */
    default void report(List<RunFinding> findings) {}

    /** Tells the history which image a step gave to a service. A store that keeps no history ignores it. */
    default void reportImage(Address service, String image) {}

    /** Appends entries in order, in a single write. */
    void append(List<JournalEntry> entries);

    /** Closes the journal and stores a snapshot of the state that its entries produce. */
    void close(State state);
}
