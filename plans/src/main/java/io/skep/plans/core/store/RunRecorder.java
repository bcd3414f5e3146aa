package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunProgress;
import io.skep.plans.core.state.RunRecord;
import java.util.List;
import java.util.Optional;

/** Writes the history's record of the run that this process is making. Not thread-safe. */
final class RunRecorder {

    private final RunHistory history;
    private final Pace clock;
    private final RunProgress progress = new RunProgress();
    private RunRecord run;

    RunRecorder(RunHistory history, Pace clock, RunRecord run) {
        this.history = history;
        this.clock = clock;
        this.run = run;
    }

    void start(List<RunChange> planned) {
        run = run.withChanges(planned);
        history.write(run);
    }

    /** Notes entries that are in the journal. It writes nothing, so that steps do not wait for the history. */
    void observe(List<JournalEntry> entries) {
        entries.forEach(progress::add);
    }

    void finish() {
        history.write(run.withProgress(progress, Optional.of(clock.now())));
    }
}
