package io.skep.plans.core.apply;

import io.skep.plans.core.apply.StepRunner.StepOutcome;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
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
 * two steps with the same target never overlap. After a step fails, the steps that depend on it are skipped. So is
 * every step that {@linkplain Effect#isLoss loses something} or {@linkplain Effect#isDisruptive starts an outage}, unless the plan has no
 * desired resources, as in a destroy.
 *
 * <p>Steps run on virtual threads. A thread that finishes a step takes the next one, and new threads start only when
 * more steps are ready, so sequential steps all run on one thread. The cost is linear in the number of steps and edges.
 */
final class PlanExecutor {
    private final List<PlannedStep> steps;
    /**
     * Whether the plan has no desired resources. A failure then holds back only the steps that
     * depend on it.
     */
    private final boolean teardown;

    private final StepRunner runner;
    private final int parallelism;
    private final StopSignal stopSignal;
    private final EventListener listener;

    /** Receives a permit for each worker that exits and for each stop request. */
    private final Semaphore wakeups = new Semaphore(0);

    /**
     * An explicit lock is used instead of {@code synchronized}, because the C2 compiler of Java 25.0.3 wrongly
     * concludes that this object is thread-local and removes the calling thread's synchronization.
     */
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final StepQueue ready;
    /** The worker threads that are running a step. */
    private final Set<Thread> running = new HashSet<>();

    private final Set<String> started = new HashSet<>();
    private final List<String> completed = new ArrayList<>();
    private final List<ApplyResult.Failure> failed = new ArrayList<>();
    private final Set<Address> drainedHosts = new HashSet<>();
    private Optional<Throwable> fatalError = Optional.empty();
    private int handledStopRequests;
    /** How many running steps count toward {@code parallelism}. See {@link #needsSlot}. */
    private int occupiedSlots;

    /** The outcome of all steps. {@code fatalError} is a journal failure or a bug that aborted the run. */
    record ExecutionResult(
            Set<String> started,
            List<String> completed,
            List<ApplyResult.Failure> failed,
            List<String> skipped,
            Optional<Throwable> fatalError) {}

    PlanExecutor(
            List<PlannedStep> steps,
            boolean teardown,
            StepRunner runner,
            int parallelism,
            StopSignal stopSignal,
            EventListener listener) {
        this.steps = steps;
        this.teardown = teardown;
        this.runner = runner;
        this.parallelism = parallelism;
        this.stopSignal = stopSignal;
        this.listener = listener;
        this.ready = new StepQueue(steps);
    }

    /** Executes steps until none is running and none can start. */
    ExecutionResult run() {
        stopSignal.onRequest(wakeups::release);
        boolean active = callLocked(this::start);
        while (active) {
            awaitWakeup();
            active = callLocked(this::isStillRunning);
            // Flush here rather than on a worker thread, which may have been interrupted.
            runner.flush().ifPresent(cause -> runLocked(() -> abort(cause)));
        }
        return result();
    }

    /** Starts the first steps, and returns whether any step is running. */
    private boolean start() {
        handleStopRequests();
        startReadySteps();
        return !running.isEmpty();
    }

    /** Acts on new stop requests, and returns whether any step is still running. */
    private boolean isStillRunning() {
        handleStopRequests();
        return !running.isEmpty();
    }

    private ExecutionResult result() {
        Set<String> finishedIds = new HashSet<>(completed);
        failed.forEach(failure -> finishedIds.add(failure.stepId()));
        List<String> skipped = steps.stream()
                .map(PlannedStep::id)
                .filter(id -> !finishedIds.contains(id))
                .toList();
        return new ExecutionResult(started, completed, failed, skipped, fatalError);
    }

    /**
     * Waits for a worker to exit or for a stop request. An interrupt counts as two stop requests, which abort the
     * running steps.
     */
    private void awaitWakeup() {
        try {
            wakeups.acquire();
            wakeups.drainPermits();
        } catch (InterruptedException e) {
            stopSignal.request();
            stopSignal.request();
        }
    }

    private void startReadySteps() {
        while (true) {
            Optional<PlannedStep> next = takeNext();
            if (next.isEmpty()) {
                return;
            }
            Thread thread = Thread.ofVirtual().unstarted(() -> runWorker(next.get()));
            thread.start();
            running.add(thread);
        }
    }

    /**
     * Takes the next step that may start, and reserves a slot for it. Returns empty if no step is
     * ready, all slots are occupied or the run is stopping. After a failure, discards the steps
     * that are {@linkplain #isHeldBack held back}.
     */
    private Optional<PlannedStep> takeNext() {
        Optional<PlannedStep> next =
                occupiedSlots < parallelism && stopSignal.requestCount() == 0 && fatalError.isEmpty()
                        ? ready.take()
                        : Optional.empty();
        while (next.isPresent() && !failed.isEmpty() && !teardown && isHeldBack(next.get())) {
            ready.release(next.get());
            next = ready.take();
        }
        if (next.filter(this::needsSlot).isPresent()) {
            occupiedSlots++;
        }
        return next;
    }

    /**
     * Returns whether a step must be skipped once another step has failed, because it loses
     * something or starts an outage. An outage on a node that this apply has already drained is
     * still allowed. Skipping that restart would leave the node out of service.
     */
    private boolean isHeldBack(PlannedStep step) {
        return step.effects().stream()
                .anyMatch(effect ->
                        effect.isLoss() || (effect.isDisruptive() && !drainedHosts.contains(effect.subject())));
    }

    /**
     * Returns whether a step counts toward the parallelism limit. A passive step, which only waits,
     * normally does not. With a parallelism of 1 every step counts, which keeps a simulated run
     * deterministic.
     */
    private boolean needsSlot(PlannedStep step) {
        return parallelism == 1 || !step.step().isPassive();
    }

    private void runWorker(PlannedStep first) {
        try {
            Optional<PlannedStep> next = Optional.of(first);
            while (next.isPresent()) {
                StepOutcome outcome = runStep(next.get());
                next = callLocked(() -> finishAndTakeNext(outcome));
            }
        } catch (RuntimeException | Error e) {
            runLocked(() -> abort(e));
        } finally {
            runLocked(this::exitWorker);
        }
    }

    private StepOutcome runStep(PlannedStep step) {
        Thread.currentThread().setName(step.id());
        try {
            return runner.run(step);
        } catch (RuntimeException | Error e) {
            return new StepOutcome.JournalFailed(step, e);
        }
    }

    /**
     * Records a step's outcome and returns this thread's next step. If there is none, the thread no longer counts as
     * running.
     */
    private Optional<PlannedStep> finishAndTakeNext(StepOutcome outcome) {
        handleStopRequests();
        recordOutcome(outcome);
        Optional<PlannedStep> next = takeNext();
        if (next.isEmpty()) {
            running.remove(Thread.currentThread());
        } else {
            // Clear any interrupt that the previous step left set. If the executor itself had interrupted it, there
            // would be no next step.
            Thread.interrupted();
            startReadySteps();
        }
        return next;
    }

    private void exitWorker() {
        running.remove(Thread.currentThread());
        wakeups.release();
    }

    private <T> T callLocked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void runLocked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    private void recordOutcome(StepOutcome outcome) {
        started.add(outcome.step().id());
        switch (outcome) {
            case StepOutcome.Done finished -> {
                completed.add(finished.step().id());
                ready.markCompleted(finished.step());
                finished.step().effects().stream()
                        .filter(Effect.DrainsNode.class::isInstance)
                        .forEach(drain -> drainedHosts.add(drain.subject().host()));
            }
            case StepOutcome.Failed(PlannedStep _, ApplyResult.Failure failure) -> failed.add(failure);
            case StepOutcome.Interrupted _ -> {}
            case StepOutcome.JournalFailed(PlannedStep _, Throwable cause) -> abort(cause);
        }
        ready.release(outcome.step());
        if (needsSlot(outcome.step())) {
            occupiedSlots--;
        }
    }

    private void abort(Throwable cause) {
        fatalError = fatalError.or(() -> Optional.of(cause));
        running.forEach(Thread::interrupt);
    }

    /**
     * Acts on new stop requests. The first is only announced, and running steps may finish. The
     * second interrupts them.
     */
    private void handleStopRequests() {
        int requests = stopSignal.requestCount();
        if (requests > 0 && handledStopRequests == 0) {
            listener.onEvent(new Event.Stopping(running.size()));
        }
        if (requests > 1 && handledStopRequests < 2) {
            running.forEach(Thread::interrupt);
        }
        handledStopRequests = requests;
    }
}
