package io.skep.plans.core.apply;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.PartialResultException;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.Intent;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Runs a step on an executor thread: journals its start, runs it with retries, and journals its outcome. */
final class StepRunner {
    private static final RetryPolicy RETRY_POLICY =
            RetryPolicy.ofAttempts(5, Duration.ofSeconds(1)).exponential();
    private static final int ID_LENGTH = 12;
    private static final int MAX_FRAMES = 4;

    private final RefreshView view;
    private final JournalWriter journal;
    private final JournalEntries journalEntries;
    private final DeferredConditions conditions;
    private final Redactor redactor;

    /**
     * Redacts a step's outputs before they are stored. It starts empty, and {@link StepContext} adds each secret that it
     * reveals to a step. {@link #redactor} knows other secrets too, but those could match an output only by chance, and
     * redacting that match would corrupt the output.
     */
    private final Redactor outputRedactor;

    private final StoredJson json;
    private final StopSignal stopSignal;
    private final LateCheck.Watch watch;
    private final boolean followsPlanning;
    private final List<Diagnostic> warnings = new CopyOnWriteArrayList<>();

    /** The outcome of a step. */
    sealed interface StepOutcome {
        PlannedStep step();

        record Done(PlannedStep step) implements StepOutcome {}

        /** The step failed. */
        record Failed(PlannedStep step, ApplyResult.Failure failure) implements StepOutcome {}

        /** The step was interrupted and may or may not have taken effect. */
        record Interrupted(PlannedStep step) implements StepOutcome {}

        /** Writing the journal failed, so no further step may run. */
        record JournalFailed(PlannedStep step, Throwable cause) implements StepOutcome {}
    }

    StepRunner(
            RefreshView view,
            JournalWriter journal,
            JournalEntries journalEntries,
            DeferredConditions conditions,
            StoredJson json,
            StopSignal stopSignal,
            LateCheck.Watch watch,
            boolean followsPlanning) {
        this.view = view;
        this.redactor = view.context().redactor();
        this.outputRedactor = redactor.withoutSecrets();
        this.conditions = conditions;
        this.journal = journal;
        this.journalEntries = journalEntries;
        this.stopSignal = stopSignal;
        this.watch = watch;
        this.followsPlanning = followsPlanning;
        this.json = json;
    }

    /** Returns the warnings that the steps have raised so far. */
    List<Diagnostic> warnings() {
        return warnings.stream().distinct().toList();
    }

    StepOutcome run(PlannedStep planned) {
        Instant start = view.context().clock().now();
        try {
            if (journalEntries.startsChange(planned)) {
                conditions.checkPreconditions(planned.step().address());
            }
            begin(planned);
            Entries outputs = runWithRetries(planned);
            // A provider's secrets are already marked as sensitive, and a redaction placeholder would be passed on to
            // the resources that use the output.
            boolean isProviderResource = Deciding.hasObject(outputs);
            finish(planned, isProviderResource ? outputs : outputRedactor.redact(outputs), start);
            if (planned.completesChange() && planned.status() != ResourceStatus.REMOVING) {
                // The resource may have given a host a new address, as an Elastic IP does.
                new BoundAddresses(view, journal).follow(planned.step().address());
                conditions.checkPostconditions(planned.step().address());
            }
            return new StepOutcome.Done(planned);
        } catch (InterruptedException e) {
            return new StepOutcome.Interrupted(planned);
        } catch (JournalWriter.WriteException journalFailure) {
            return new StepOutcome.JournalFailed(planned, causeOf(journalFailure));
        } catch (RemoteException e) {
            return e.isOutcomeUnknown()
                    ? failWithoutJournaling(planned, start, e)
                    : recordFailure(planned, FailureMessage.of(e), start, e);
        } catch (UserError e) {
            return recordFailure(planned, FailureMessage.of(e), start, e);
        } catch (RuntimeException bug) {
            String location = bugLocation(bug);
            String message = "a bug in skep: " + bug.getClass().getName() + ": " + FailureMessage.of(bug) + location;
            return recordFailure(planned, message, start, bug);
        }
    }

    /**
     * Waits until the outcomes of all steps so far are durable, and returns the cause if the journal cannot be written.
     * Outcomes are normally written together with the start of the next step, so the executor calls this when there is
     * no next step.
     */
    Optional<Throwable> flush() {
        try {
            journal.flush();
            return Optional.empty();
        } catch (JournalWriter.WriteException journalFailure) {
            return Optional.of(causeOf(journalFailure));
        }
    }

    private void begin(PlannedStep planned) {
        Step step = planned.step();
        Optional<Intent> intent = journalEntries.intent(planned);
        journal.append(List.of(
                new JournalEntry.Begun(planned.id(), step.address(), redactor.redactOwn(step.title()), intent)));
        if (intent.isPresent() && intent.get().newInstance()) {
            view.resourceOutputs().remove(step.address());
        }
        emit(new Event.StepStarted(planned.id(), step));
    }

    private Entries runWithRetries(PlannedStep planned) throws RemoteException, InterruptedException {
        StepContext context = new StepContext(
                view,
                outputRedactor,
                planned.id(),
                planned.step(),
                planned.effects(),
                () -> detachedId(planned),
                warnings::add,
                watch::accepts,
                journal::noteImage,
                followsPlanning,
                journal);
        watch.beforeStep(planned.step(), context);
        Pace clock = view.context().clock();
        Backoff backoff = RETRY_POLICY.start(clock::now, clock::pause);
        while (true) {
            try {
                return attempt(planned, context);
            } catch (ConvergenceException notConverged) {
                notConverged.output().forEach(context::note);
                throw notConverged;
            } catch (RemoteException e) {
                if (!e.retryable() || backoff.isExhausted()) {
                    throw e;
                }
                context.progress("attempt " + backoff.attempt() + " of " + RETRY_POLICY.maxAttempts() + " failed: "
                        + FailureMessage.of(e));
            }
            stopSignal.runInterruptibly(backoff::awaitNext);
            view.context().hosts().forgetReadings();
        }
    }

    /**
     * Runs the step once, and discards the cached reads of the hosts where they could mislead.
     *
     * <p>Only a step that changes just its own host, and declares no effects, may use the cache.
     * Any other step may disrupt something or change any host, so the cache is discarded before and
     * after it. The exception is a step whose write itself detects an outdated reading. The cache is also
     * discarded after a failure, because it is then unknown what has changed.
     */
    private Entries attempt(PlannedStep planned, StepContext context) throws RemoteException, InterruptedException {
        Step step = planned.step();
        boolean sharesReadings = step.changesOnlyItsHost() && planned.effects().isEmpty();
        if (!sharesReadings && !step.writesOnlyIfUnchanged()) {
            view.context().hosts().forgetReadings();
        }
        boolean succeeded = false;
        try {
            Entries outputs =
                    step.isInterruptible() ? stopSignal.runInterruptibly(() -> step.run(context)) : step.run(context);
            succeeded = true;
            return outputs;
        } finally {
            if (!sharesReadings || !succeeded) {
                view.context().hosts().forgetReadings();
            }
        }
    }

    private void finish(PlannedStep planned, Entries outputs, Instant start) {
        Address address = planned.step().address();
        view.resourceOutputs().merge(address, outputs);
        List<JournalEntry> entries = new ArrayList<>();
        entries.add(new JournalEntry.Done(planned.id(), address, outputs));
        if (planned.completesChange()) {
            entries.add(journalEntries.completionEntry(address));
        }
        journal.enqueue(entries);
        if (entries.getLast() instanceof JournalEntry.Gone) {
            view.resourceOutputs().remove(address);
        }
        emit(new Event.StepCompleted(planned.id(), planned.step(), elapsedSince(start)));
        if (planned.completesChange()) {
            emit(new Event.ChangeCompleted(
                    address, journalEntries.change(planned).symbol()));
        }
    }

    private StepOutcome recordFailure(PlannedStep planned, String reason, Instant start, Exception cause) {
        String error = redactor.redact(reason);
        try {
            Address address = planned.step().address();
            JournalEntry failed = new JournalEntry.Failed(planned.id(), address, error);
            journal.append(
                    cause instanceof PartialResultException partial
                            ? List.of(new JournalEntry.Done(planned.id(), address, partial.outputs()), failed)
                            : List.of(failed));
        } catch (JournalWriter.WriteException journalFailure) {
            return new StepOutcome.JournalFailed(planned, causeOf(journalFailure));
        }
        return reportFailure(planned, error, start, cause);
    }

    /**
     * Reports a failure without journaling it. As after a crash, the journal then shows the step as started, and the
     * next apply resumes it.
     */
    private StepOutcome failWithoutJournaling(PlannedStep planned, Instant start, RemoteException cause) {
        return reportFailure(planned, redactor.redact(FailureMessage.of(cause)), start, cause);
    }

    private StepOutcome reportFailure(PlannedStep planned, String error, Instant start, Exception cause) {
        emit(new Event.StepFailed(planned.id(), planned.step(), error, elapsedSince(start)));
        ApplyResult.Failure failure = new ApplyResult.Failure(
                planned.id(),
                planned.step().address(),
                planned.step().title(),
                error,
                cause instanceof ConvergenceException notConverged
                        ? Optional.of(notConverged.outcome())
                        : Optional.empty(),
                cause instanceof CapacityException outOfCapacity
                        ? Optional.of(outOfCapacity.shortage())
                        : Optional.empty(),
                NextStep.of(cause));
        return new StepOutcome.Failed(planned, failure);
    }

    /**
     * Returns the ID for a step's detached commands. It stays the same when the step is resumed after a crash or a lost
     * connection, and changes when the step is started over.
     */
    private String detachedId(PlannedStep planned) {
        long pendingSerial = journal.resourceState(planned.step().address())
                .map(ResourceState::pendingSerial)
                .orElse(0L);
        // As in the plan's step IDs, "note" names a step that no resource type registers, such as a StateOnlyStep.
        String stepType = view.context().types().nameOf(planned.step()).orElse("note");
        String identity = pendingSerial + "\n" + view.ownership().lineage() + "\n" + json.toJson(planned.step());
        String digest = Sha256.hex(identity).substring(0, ID_LENGTH);
        return stepType + "-" + digest;
    }

    private Duration elapsedSince(Instant start) {
        return Duration.between(start, view.context().clock().now());
    }

    private void emit(Event event) {
        view.context().listener().onEvent(event);
    }

    private static Throwable causeOf(JournalWriter.WriteException journalFailure) {
        Throwable cause = journalFailure.getCause();
        return cause == null ? journalFailure : cause;
    }

    /**
     * For a bug report, returns the innermost of skep's own stack frames as {@code (at Class.method:line, called from ...)} with a
     * leading space, or an empty string if there are none.
     */
    private static String bugLocation(RuntimeException bug) {
        return Arrays.stream(bug.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.skep."))
                .limit(MAX_FRAMES)
                .map(frame ->
                        frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                                + frame.getMethodName() + ":" + frame.getLineNumber())
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(", called from "),
                        frames -> frames.isEmpty() ? "" : " (at " + frames + ")"));
    }
}
