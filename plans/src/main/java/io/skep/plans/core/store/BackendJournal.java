package io.skep.plans.core.store;

import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import java.util.List;
import java.util.function.Consumer;

/**
 * A journal in a backend. It checks the lock before each write, so that a process that lost the lock writes nothing. It
 * checks again afterward, so that a new holder, which acquires the lock before it reads, sees every entry that was
 * reported as durable.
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
