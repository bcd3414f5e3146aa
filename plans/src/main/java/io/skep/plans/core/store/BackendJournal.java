package io.skep.plans.core.store;

import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import java.util.List;
import java.util.function.Consumer;

/**
 * A journal on a shelf. The fence is asked before a write, so that a process that lost its lock writes nothing, and after it, so that what
 * it was told to be durable is what the new holder has read: that one takes the lock first and reads then.
 */
final class BackendJournal implements Journal {
    private final long serial;
    private final JournalCodec.Writer lines;
    private final Backend.Appender appender;
    private final LockFence fence;
    private final Consumer<State> snapshots;

    BackendJournal(
            long serial, JournalCodec.Writer lines, Backend.Appender appender, LockFence fence, Consumer<State> snapshots) {
        this.serial = serial;
        this.lines = lines;
        this.appender = appender;
        this.fence = fence;
        this.snapshots = snapshots;
    }

    @Override
    public long serial() {
        return serial;
    }

    @Override
    public synchronized void append(List<JournalEntry> entries) {
        fence.mustHold();
        appender.append(lines.lines(entries));
        fence.mustHold();
    }

    @Override
    public synchronized void close(State state) {
        appender.close();
        fence.mustHold();
        snapshots.accept(state);
        fence.mustHold();
    }
}
