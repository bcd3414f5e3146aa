package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunProgress;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A journal stored in a {@link Backend}. It checks the state lock before each write, so that a process that has lost
 * the lock writes nothing. It checks again after the write, because another process may have taken over the lock and
 * read the journal in between. An entry is therefore reported as durable only if the next lock holder will see it.
 */
final class BackendJournal implements Journal {
    private final long serial;
    private final JournalCodec.Writer writer;
    private final Backend.Appender appender;
    private final LockFence fence;
    private final Consumer<State> snapshotWriter;
    private final RunHistory history;
    private final Pace clock;
    private final RunProgress progress = new RunProgress();

    /** The history's record of the run that this process is making. */
    private RunRecord run;

    BackendJournal(
            long serial,
            JournalCodec.Writer writer,
            Backend.Appender appender,
            LockFence fence,
            Consumer<State> snapshotWriter,
            RunHistory history,
            Pace clock,
            RunRecord run) {
        this.history = history;
        this.clock = clock;
        this.run = run;
        this.serial = serial;
        this.writer = writer;
        this.appender = appender;
        this.fence = fence;
        this.snapshotWriter = snapshotWriter;
    }

    @Override
    public long serial() {
        return serial;
    }

    @Override
    public synchronized void announce(List<RunChange> planned) {
        run = run.withChanges(planned);
        history.write(run);
    }

    @Override
    public synchronized void report(List<RunFinding> findings) {
        run = run.withFindings(findings);
    }

    @Override
    public synchronized void reportImage(Address service, String image) {
        run = run.withImage(service, image);
    }

    @Override
    public synchronized void append(List<JournalEntry> entries) {
        fence.checkHeld();
        appender.append(writer.encode(entries));
        entries.forEach(progress::add); // Only in memory, so that steps do not wait for the history.
        fence.checkHeld();
    }

    @Override
    public synchronized void close(State state) {
        appender.close();
        fence.checkHeld();
        // Finish the history's record before writing the snapshot. The next run completes an unfinished record only if
        // the snapshot is missing, so a kill in the other order would leave the record unfinished for good.
        history.write(run.withProgress(progress, Optional.of(clock.now())));
        snapshotWriter.accept(state);
        fence.checkHeld();
    }
}
