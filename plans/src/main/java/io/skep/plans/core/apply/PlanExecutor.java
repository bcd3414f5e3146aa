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
 * Executes the steps of a plan concurrently, up to a limit. A step starts once all its predecessors have completed, and
 * two steps with the same target never overlap. A failure skips the steps that depend on it and, except in a teardown,
 * every {@linkplain io.skep.plans.core.model.Step#disruptive disruptive} step.
 *
 * <p>Steps run on virtual threads. A thread that finishes a step takes the next one, and new threads start only for
 * additional ready steps, so a chain of steps wakes no other thread. The cost is linear in the number of steps and
 * edges.
 */
final class PlanExecutor {
    private final List<PlannedStep> steps;
    private final boolean teardown;
    private final StepRunner attempt;
    private final int limit;
    private final StopSignal stop;
    private final EventListener listener;

    /** Receives a permit for each worker that exits and for each stop request. */
    private final Semaphore news = new Semaphore(0);

    /**
     * Deliberately not a monitor: the C2 compiler of Java 25.0.3 wrongly concludes that this object is thread-local and
     * elides the caller's locking.
     */
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final StepQueue ready;
    private final Set<Thread> running = new HashSet<>();
    private final List<String> done = new ArrayList<>();
    private final List<Ending.Failed> failed = new ArrayList<>();
    private Optional<Throwable> unrecorded = Optional.empty();
    private int stopsHeeded;

    /** The outcome of all steps. {@code fatalError} is a journal failure or a bug that aborted the run. */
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

    /** Executes steps until none is running and none can start. */
    Result run() {
        stop.wakes(news::release);
        boolean going = askLocked(this::begin);
        while (going) {
            awaitNews();
            going = askLocked(this::goesOn);
            // Flush here rather than on a worker thread, which may have been interrupted.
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

    /**
     * Waits for a worker to exit or for a stop request. An interrupt counts as two stop requests, which abort the
     * running steps.
     */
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

    /**
     * Records a step's outcome and returns this thread's next step. If there is none, the thread no longer counts as
     * running.
     */
    private Optional<PlannedStep> after(Ending ending) {
        heedStop();
        ended(ending);
        Optional<PlannedStep> next = take();
        if (next.isEmpty()) {
            running.remove(Thread.currentThread());
        } else {
            // Clear any interrupt that the previous step left set. If the executor itself had interrupted it, there
            // would be no next step.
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
