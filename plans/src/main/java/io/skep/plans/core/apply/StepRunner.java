package io.skep.plans.core.apply;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.BugLocation;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.Intent;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value.Entries;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Runs a step on an executor thread: journals its start, runs it with retries, and journals its outcome. */
final class StepRunner {
    private static final RetryPolicy RETRIES =
            RetryPolicy.ofAttempts(5, Duration.ofSeconds(1)).exponential();
    private static final int ID_LENGTH = 12;

    private final RefreshView sight;
    private final JournalWriter book;
    private final JournalEntries bookkeeping;
    private final DeferredConditions promised;
    private final Redactor redaction = new Redactor();
    private final StoredJson form;
    private final StopSignal stop;
    private final Collection<Resource> wanted;

    /** The outcome of a step. */
    sealed interface Ending {
        PlannedStep step();

        record Done(PlannedStep step) implements Ending {}

        /**
         * The step failed.
         *
         * @param goal the outcome identifier, if every request was sent but the cluster did not reach the desired state
         * @param shortage the capacity that the cloud provider ran out of, if that caused the failure
         */
        record Failed(PlannedStep step, String error, Optional<String> goal, Optional<CapacityShortage> shortage)
                implements Ending {}

        /** The step was interrupted and may or may not have taken effect. */
        record BrokenOff(PlannedStep step) implements Ending {}

        /** Writing the journal failed, so no further step may run. */
        record Unrecorded(PlannedStep step, Throwable cause) implements Ending {}
    }

    StepRunner(
            RefreshView sight,
            JournalWriter book,
            JournalEntries bookkeeping,
            DeferredConditions promised,
            StoredJson form,
            StopSignal stop,
            Collection<Resource> wanted) {
        this.sight = sight;
        this.promised = promised;
        this.book = book;
        this.bookkeeping = bookkeeping;
        this.stop = stop;
        this.wanted = wanted;
        this.form = form;
    }

    Ending carryOut(PlannedStep planned) {
        Instant start = sight.setting().pace().now();
        try {
            if (bookkeeping.opens(planned)) {
                promised.before(planned.step().address());
            }
            begin(planned);
            Entries learned = redaction.covered(tried(planned));
            finish(planned, learned, start);
            if (planned.settles() && planned.doing() != ResourceStatus.REMOVING) {
                promised.after(planned.step().address());
            }
            return new Ending.Done(planned);
        } catch (InterruptedException stopped) {
            return new Ending.BrokenOff(planned);
        } catch (JournalWriter.Broken broken) {
            return new Ending.Unrecorded(planned, cause(broken));
        } catch (RemoteException failed) {
            return failed.open() ? leftOpen(planned, start, failed) : failed(planned, FailureMessage.of(failed), start, failed);
        } catch (UserError failed) {
            return failed(planned, FailureMessage.of(failed), start, failed);
        } catch (RuntimeException bug) {
            String where = BugLocation.place(bug);
            String told = "a bug in skep: " + bug.getClass().getName() + ": " + FailureMessage.of(bug) + where;
            return failed(planned, told, start, bug);
        }
    }

    /**
     * Waits until the outcomes of all steps so far are durable, and returns the cause if the journal fails. The
     * executor calls this when a thread finds no next step, because starting one would have flushed the journal.
     */
    Optional<Throwable> settle() {
        try {
            book.settle();
            return Optional.empty();
        } catch (JournalWriter.Broken broken) {
            return Optional.of(cause(broken));
        }
    }

    private void begin(PlannedStep planned) {
        Step step = planned.step();
        Optional<Intent> intent = bookkeeping.intent(planned);
        book.enter(
                List.of(new JournalEntry.Begun(planned.id(), step.address(), redaction.covered(step.title()), intent)));
        if (intent.isPresent() && intent.get().afresh()) {
            sight.facts().forget(step.address());
        }
        tell(new Event.StepStarted(planned.id(), step));
    }

    private Entries tried(PlannedStep planned) throws RemoteException, InterruptedException {
        StepContext world = new StepContext(sight, redaction, planned.id(), planned.step(), () -> detachedId(planned));
        Pace pace = sight.setting().pace();
        Backoff backoff = RETRIES.start(pace::now, pace::pause);
        while (true) {
            try {
                return planned.step().interruptible()
                        ? stop.interrupting(() -> planned.step().run(world))
                        : planned.step().run(world);
            } catch (ConvergenceException missed) {
                show(missed.output(), world);
                throw missed;
            } catch (RemoteException failed) {
                if (!failed.retryable() || backoff.exhausted()) {
                    throw failed;
                }
                world.say("attempt " + backoff.attempt() + " of " + RETRIES.maxAttempts() + " failed: " + FailureMessage.of(failed));
            }
            stop.interrupting(backoff::awaitNext);
        }
    }

    /**
     * Prints the output of a user's program. It may contain any secret of the topology, so all of them are redacted,
     * not only those that this apply has resolved.
     */
    private void show(List<String> output, StepContext world) {
        if (!output.isEmpty()) {
            wanted.forEach(resource -> redaction.learnSecretsIn(resource.spec(), sight.resolution()));
            output.forEach(world::say);
        }
    }

    private void finish(PlannedStep planned, Entries learned, Instant start) {
        Address address = planned.step().address();
        sight.facts().learn(address, learned);
        List<JournalEntry> entries = new ArrayList<>();
        entries.add(new JournalEntry.Done(planned.id(), address, learned));
        if (planned.settles()) {
            entries.add(bookkeeping.settled(address));
        }
        book.enterLater(entries);
        if (entries.getLast() instanceof JournalEntry.Gone) {
            sight.facts().forget(address);
        }
        tell(new Event.StepDone(planned.id(), planned.step(), since(start)));
        if (planned.settles()) {
            tell(new Event.Settled(address, bookkeeping.change(planned).sign()));
        }
    }

    private Ending failed(PlannedStep planned, String why, Instant start, Exception cause) {
        String error = redaction.covered(why);
        try {
            book.enter(
                    List.of(new JournalEntry.Failed(planned.id(), planned.step().address(), error)));
        } catch (JournalWriter.Broken broken) {
            return new Ending.Unrecorded(planned, cause(broken));
        }
        return ended(planned, error, start, cause);
    }

    /**
     * Reports a failure without journaling it. As after a crash, the journal then shows the step as started, and the
     * next apply resumes it.
     */
    private Ending leftOpen(PlannedStep planned, Instant start, RemoteException cause) {
        return ended(planned, redaction.covered(FailureMessage.of(cause)), start, cause);
    }

    private Ending ended(PlannedStep planned, String error, Instant start, Exception cause) {
        tell(new Event.StepFailed(planned.id(), planned.step(), error, since(start)));
        return new Ending.Failed(
                planned,
                error,
                cause instanceof ConvergenceException missed ? Optional.of(missed.ending()) : Optional.empty(),
                cause instanceof CapacityException full ? Optional.of(full.shortage()) : Optional.empty());
    }

    /**
     * Returns an ID that stays the same when this step is resumed after a crash or a lost connection, and differs for
     * every new operation.
     */
    private String detachedId(PlannedStep planned) {
        long since =
                book.recorded(planned.step().address()).map(ResourceState::since).orElse(0L);
        String act = sight.setting().types().nameOf(planned.step()).orElse("note");
        String identity = since + "\n" + sight.ownership().lineage() + "\n" + form.text(planned.step());
        String digest = Sha256.hex(identity.getBytes(StandardCharsets.UTF_8)).substring(0, ID_LENGTH);
        return act + "-" + digest;
    }

    private Duration since(Instant start) {
        return Duration.between(start, sight.setting().pace().now());
    }

    private void tell(Event event) {
        sight.setting().listener().on(event);
    }

    private static Throwable cause(JournalWriter.Broken broken) {
        Throwable cause = broken.getCause();
        return cause == null ? broken : cause;
    }
}
