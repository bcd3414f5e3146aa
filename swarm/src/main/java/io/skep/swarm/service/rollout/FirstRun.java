package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.task.TaskOutput;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Ends the first run of a service that {@linkplain OneShot may run once}, before Swarm repeats it. */
public final class FirstRun {
    private static final Duration POLL_DELAY = Duration.ofMillis(250);
    private static final int MAX_POLLS = 120;

    private FirstRun() {}

    /** Returns the task that has exited with 0 by itself, unless a successor runs already. */
    static Optional<SwarmTask> succeededTask(RolloutSnapshot snapshot) {
        if (!snapshot.runningTasks().isEmpty() || !snapshot.updateState().isEmpty()) {
            return Optional.empty();
        }
        return snapshot.tasks().stream()
                .filter(task -> task.isComplete() && !mayHaveBeenUnhealthy(task))
                .findFirst();
    }

    /** After the start period, the engine stops a task that has never been healthy, and that task may exit with 0 too. */
    private static boolean mayHaveBeenUnhealthy(SwarmTask task) {
        Duration startPeriod = task.template().startPeriod();
        return startPeriod.isPositive() && task.lifetime().compareTo(startPeriod) > 0;
    }

    /** Names what will happen to a command that takes longer than apply watches it. */
    static void noteStillRunning(ApplyContext context, SwarmService service) {
        if (service.template().restartCondition().equals("any")) {
            context.note(service.name() + " keeps running, so Swarm restarts it whenever it exits."
                    + " If it should run once, give it restart: \"no\"");
        }
    }

    /** Scales the service to zero. That deletes the task's logs, so their end is printed. */
    static void complete(ApplyContext context, SwarmService service, SwarmTask task)
            throws RemoteException, InterruptedException {
        context.note(service.name() + " exited with status 0, and runs again when its definition changes");
        try {
            Managers.executeOnce(context, manager -> TaskOutput.tail(manager, service, task.id()))
                    .forEach(line -> context.note("| " + line));
        } catch (RemoteException failure) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "the logs of " + service.name() + " could not be read: " + FailureMessage.of(failure));
        }
        scaleToZero(context, service);
    }

    @WithoutEffect("The service's only task has ended by itself, and its successor waits out the restart delay.")
    private static void scaleToZero(ApplyContext context, SwarmService service)
            throws RemoteException, InterruptedException {
        Managers.execute(context, manager -> manager.updateService(service.id(), OneShot::markComplete));
    }

    /**
     * Removes the tasks of a first run that keeps failing, so that the coming update is a first run too.
     * In a rolling update, Swarm would take the success of the corrected command for a crash, and roll it back.
     */
    @RequiresEffect(Effect.StopsTasks.class)
    public static void discardIfFailed(EngineApi manager, ApplyContext context, SwarmService service)
            throws RemoteException, InterruptedException {
        if (!OneShot.isInFirstRun(service) || !hasOnlyFailed(SwarmTask.ofService(manager, service.id()), context)) {
            return;
        }
        manager.updateService(service.id(), OneShot::markFailed);
        for (int poll = 0; poll < MAX_POLLS; poll++) {
            if (SwarmTask.ofService(manager, service.id()).stream().allMatch(SwarmTask::isUnwanted)) {
                return;
            }
            context.sleep(POLL_DELAY);
        }
        throw new RemoteException(
                "The swarm has not removed the failed tasks of service " + service.name(), /* retryable= */ true);
    }

    /** A server that runs again after a single crash has not failed, and keeps its rollback. */
    private static boolean hasOnlyFailed(List<SwarmTask> tasks, ApplyContext context) {
        long failures = tasks.stream().filter(SwarmTask::hasFailed).count();
        Optional<SwarmTask> running =
                tasks.stream().filter(SwarmTask::runsAsDesired).findFirst();
        if (running.isEmpty()) {
            return failures > 0;
        }
        return failures > 1
                && running.get()
                        .since()
                        .filter(start -> start.plus(OneShot.WATCH_PERIOD).isAfter(context.now()))
                        .isPresent();
    }
}
