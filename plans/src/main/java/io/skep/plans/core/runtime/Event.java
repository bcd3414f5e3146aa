package io.skep.plans.core.runtime;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.warning.ProgressLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A progress event of a refresh or an apply, for display. Events never contain secrets. */
public sealed interface Event {

    /** skep started to read a resource. */
    record RefreshStarted(Address address) implements Event {}

    /** skep finished reading a resource. {@code isNew} means that it is neither in the state nor was found. */
    record RefreshFinished(Address address, Duration elapsed, boolean isNew) implements Event {
        public RefreshFinished(Address address, Duration elapsed) {
            this(address, elapsed, /* isNew= */ false);
        }
    }

    /** What an apply does before and after its steps. */
    enum ApplyPhase {
        /** It refreshes again, to reject a stale plan. */
        STALE_CHECK,
        PREFLIGHT,
        READ_BACK,
        /** No apply is running. */
        IDLE
    }

    /** An apply went on to another phase, which the reads from now on belong to. */
    record PhaseEntered(ApplyPhase phase) implements Event {}

    /** A step that is yet to run, with its {@linkplain Step#titleGiven title in this plan}. */
    record UpcomingStep(String id, Step step, String title) {}

    /** These steps run until the next phase. {@code symbols} are those of the changes, which a command has none of. */
    record StepsPlanned(List<UpcomingStep> steps, Map<Address, String> symbols) implements Event {}

    /** A step started. */
    record StepStarted(String id, Step step) implements Event {}

    /** A step reported a line of progress. */
    record StepProgress(String id, Step step, ProgressLine line) implements Event {}

    /** A step completed successfully. */
    record StepCompleted(String id, Step step, Duration elapsed) implements Event {}

    /** A step failed. {@code error} is a message for the user. */
    record StepFailed(String id, Step step, String error, Duration elapsed) implements Event {}

    /** The planned change to a resource is complete. {@code symbol} is the symbol of that change. */
    record ChangeCompleted(Address address, String symbol) implements Event {}

    /** A read reported why it is taking long, or what it could not do. */
    record ReadProgress(ProgressLine line) implements Event {}

    /** The user requested a stop. The running steps finish, and no new step starts. */
    record Stopping(int runningSteps) implements Event {}
}
