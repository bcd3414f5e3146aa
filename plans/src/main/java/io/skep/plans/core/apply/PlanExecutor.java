package io.skep.plans.core.apply;

import io.skep.plans.core.apply.StepRunner.Ending;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Carries out steps: each when everything before it is done, several at once up to a limit, never two with the same target. A failure
 * stops what comes after it and, except in a teardown, every {@linkplain io.skep.plans.core.model.Step#disruptive disruptive} step. Steps run in virtual threads; a thread that finishes one takes the next, and others are
 * started only for what is ready beyond that, so that a chain wakes nobody. The work grows with the number of steps and edges, not with their square.
 */
final class PlanExecutor {
    private final List<PlannedStep> steps;
    private final boolean teardown;
    private final StepRunner attempt;
    private final int limit;
    private final StopSignal stop;
    private final EventListener listener;

    /** A permit for each thread that ended, and for each wish to stop. */
    private final Semaphore news = new Semaphore(0);

    /** No monitor: C2 of Java 25.0.3 takes this object for one that no other thread sees, and leaves out the caller's locking. */
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final StepQueue ready;
    private final Set<Thread> running = new HashSet<>();
    private final List<String> done = new ArrayList<>();
    private final List<Ending.Failed> failed = new ArrayList<>();
    private Optional<Throwable> unrecorded = Optional.empty();
    private int stopsHeeded;

    /** What the steps came to. */
    record Result(
            List<String> done, List<Ending.Failed> failed, List<String> skipped, Optional<Throwable> unrecorded) {}

    PlanExecutor(List<PlannedStep> steps, boolean teardown, StepRunner attempt, int limit, StopSignal stop, EventListener listener) {
        this.steps = steps;
        this.teardown = teardown;
        this.attempt = attempt;
        this.limit = limit;
        this.stop = stop;
        this.listener = listener;
        this.ready = new StepQueue(steps);
    }

    /** Runs until nothing runs any more and nothing may begin. */
    Result run() {
        stop.wakes(news::release);
        boolean going = askLocked(this::begin);
        while (going) {
            awaitNews();
            going = askLocked(this::goesOn);
            // Here and not in a step's thread, which may have been interrupted.
            attempt.settle().ifPresent(cause -> doLocked(() -> unrecorded(cause)));
        }
        return result();
    }

    private boolean begin() {
        heedStop();
        beginWhatMay();
        return !running.isEmpty();
    }

    private boolean goesOn() {
        heedStop();
        return !running.isEmpty();
    }

    private Result result() {
        Set<String> ended = new HashSet<>(done);
        failed.forEach(each -> ended.add(each.step().id()));
        List<String> skipped = steps.stream()
                .map(PlannedStep::id)
                .filter(id -> !ended.contains(id))
                .toList();
        return new Result(done, failed, skipped, unrecorded);
    }

    /** An interrupted caller wants an end at once. */
    private void awaitNews() {
        try {
            news.acquire();
            news.drainPermits();
        } catch (InterruptedException impatient) {
            stop.ask();
            stop.ask();
        }
    }

    private void beginWhatMay() {
        while (running.size() < limit) {
            Optional<PlannedStep> next = take();
            if (next.isEmpty()) {
                return;
            }
            Thread thread = Thread.ofVirtual().unstarted(() -> work(next.get()));
            thread.start();
            running.add(thread);
        }
    }

    private Optional<PlannedStep> take() {
        Optional<PlannedStep> next = stop.asked() == 0 && unrecorded.isEmpty() ? ready.take() : Optional.empty();
        while (next.isPresent() && next.get().step().disruptive() && !failed.isEmpty() && !teardown) {
            ready.release(next.get());
            next = ready.take();
        }
        return next;
    }

    private void work(PlannedStep first) {
        try {
            Optional<PlannedStep> next = Optional.of(first);
            while (next.isPresent()) {
                Ending ending = carryOut(next.get());
                next = askLocked(() -> after(ending));
            }
        } catch (RuntimeException | Error bug) {
            doLocked(() -> unrecorded(bug));
        } finally {
            doLocked(this::leave);
        }
    }

    private Ending carryOut(PlannedStep step) {
        Thread.currentThread().setName(step.id());
        try {
            return attempt.carryOut(step);
        } catch (RuntimeException | Error bug) {
            return new Ending.Unrecorded(step, bug);
        }
    }

    /** The step that this thread goes on with; without one it no longer counts as running. */
    private Optional<PlannedStep> after(Ending ending) {
        heedStop();
        ended(ending);
        Optional<PlannedStep> next = take();
        if (next.isEmpty()) {
            running.remove(Thread.currentThread());
        } else {
            // What the last step left behind is not meant for the next; after an interrupt of ours there is none.
            Thread.interrupted();
            beginWhatMay();
        }
        return next;
    }

    private void leave() {
        running.remove(Thread.currentThread());
        news.release();
    }

    private <T> T askLocked(Supplier<T> question) {
        lock.lock();
        try {
            return question.get();
        } finally {
            lock.unlock();
        }
    }

    private void doLocked(Runnable act) {
        lock.lock();
        try {
            act.run();
        } finally {
            lock.unlock();
        }
    }

    private void ended(Ending ending) {
        switch (ending) {
            case Ending.Done finished -> {
                done.add(finished.step().id());
                ready.done(finished.step());
            }
            case Ending.Failed failure -> failed.add(failure);
            case Ending.BrokenOff _ -> {}
            case Ending.Unrecorded(PlannedStep _, Throwable cause) -> unrecorded(cause);
        }
        ready.release(ending.step());
    }

    private void unrecorded(Throwable cause) {
        unrecorded = unrecorded.or(() -> Optional.of(cause));
        running.forEach(Thread::interrupt);
    }

    private void heedStop() {
        int asked = stop.asked();
        if (asked > 0 && stopsHeeded == 0) {
            listener.on(new Event.Stopping(running.size()));
        }
        if (asked > 1 && stopsHeeded < 2) {
            running.forEach(Thread::interrupt);
        }
        stopsHeeded = asked;
    }
}
