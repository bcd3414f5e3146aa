package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.rollout.RolloutMonitor.RolloutStatus;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.task.TaskCauses;
import io.skep.swarm.service.task.TaskOutput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the exception for a failed rollout, including the output of the task that failed last. */
public final class RolloutFailure {
    private RolloutFailure() {}

    /** Returns why a task was rejected or ended unexpectedly, or empty if it did neither. */
    public static Optional<String> taskError(SwarmTask task) {
        return task.hasFailed() || task.hasEndedUnexpectedly() ? Optional.of(task.reason()) : Optional.empty();
    }

    static ConvergenceException of(ApplyContext context, String name, RolloutStatus.Failed status)
            throws InterruptedException {
        String reason = status.reason();
        String logsHint = ". For the full logs, run: skep logs " + name;
        try {
            if (status.outcome().equals("paused") || status.outcome().equals("rolled-back")) {
                // The swarm may have given up on the update before any poll saw the task that made it do so.
                reason += Managers.executeOnce(context, manager -> lastTaskError(manager, name))
                        .filter(error -> !status.reason().contains(error))
                        .map(error -> ". The last task that failed: " + error)
                        .orElse("");
            }
            Optional<FailedPull> pull = Managers.executeOnce(
                            context,
                            manager -> lastTask(
                                    manager,
                                    SwarmService.named(manager, name),
                                    task -> taskError(task).isPresent()))
                    .flatMap(FailedPull::of);
            if (pull.isPresent()) {
                FailedPull.Explanation why = pull.get().explain(context);
                ConvergenceException failure = new ConvergenceException(reason + ". " + why.text(), status.outcome());
                failure.advising(why.failure().nextStep());
                return failure;
            }
            reason += Managers.executeOnce(context, manager -> causes(context, manager, name));
            List<String> output = Managers.executeOnce(context, manager -> lastFailedTaskOutput(manager, name));
            return new ConvergenceException(output.isEmpty() ? reason : reason + logsHint, status.outcome(), output);
        } catch (RemoteException failure) {
            context.warnNow(CHECK_SKIPPED, "the logs of " + name + " could not be read: " + FailureMessage.of(failure));
            return new ConvergenceException(reason + logsHint, status.outcome());
        }
    }

    /**
     * Returns the newest task of this rollout that passes the test. The service's task history also has failures from
     * earlier rollouts, which must not be reported as the cause.
     */
    private static Optional<SwarmTask> lastTask(
            EngineReader manager, Optional<SwarmService> service, Predicate<SwarmTask> test)
            throws RemoteException, InterruptedException {
        List<SwarmTask> tasks = service.isEmpty() ? List.of() : candidates(manager, service.get());
        return tasks.stream().filter(test).max(Comparator.comparingLong(SwarmTask::version));
    }

    /**
     * Returns the tasks that belong to this rollout, which are normally those with the current spec. After a rollback,
     * the previous release has that spec. Of the other tasks, only the most recent failure is then certain to belong to
     * this rollout, so only that task is returned. If it has left the history and the rollback has failed too, that failure stands in.
     */
    private static List<SwarmTask> candidates(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        if (!service.updateState().startsWith("rollback")) {
            return service.mode().isJob()
                    ? JobRun.read(manager, service).tasks()
                    : SwarmTask.upToDate(manager, service.id());
        }
        Set<String> ofPreviousRelease = SwarmTask.upToDate(manager, service.id()).stream()
                .map(SwarmTask::id)
                .collect(Collectors.toSet());
        return SwarmTask.ofService(manager, service.id()).stream()
                .filter(task -> taskError(task).isPresent())
                .filter(task -> service.isUpdatePaused() || !ofPreviousRelease.contains(task.id()))
                .max(Comparator.comparing((SwarmTask task) -> !ofPreviousRelease.contains(task.id()))
                        .thenComparingLong(SwarmTask::version))
                .stream()
                .toList();
    }

    private static Optional<String> lastTaskError(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return lastTask(manager, SwarmService.named(manager, name), SwarmTask::hasFailed)
                .map(SwarmTask::error);
    }

    /** Returns a sentence for each cause that the managers' errors leave out. */
    private static String causes(ApplyContext context, EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        Optional<SwarmService> service = SwarmService.named(manager, name);
        List<SwarmTask> tasks = service.isEmpty() ? List.of() : candidates(manager, service.get());
        return new TaskCauses()
                .explain(context, SwarmSnapshot.readInFull(context, manager), tasks).stream()
                        .filter(task -> !task.reason().equals(task.error()))
                        .map(task ->
                                (task.hasEnded() ? ". A task has ended: " : ". A task cannot start: ") + task.reason())
                        .distinct()
                        .collect(Collectors.joining());
    }

    private static List<String> lastFailedTaskOutput(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        Optional<SwarmService> service = SwarmService.named(manager, name);
        Optional<SwarmTask> failed = lastTask(manager, service, SwarmTask::hasEndedUnexpectedly);
        if (failed.isEmpty()) {
            return List.of();
        }
        List<String> lines =
                TaskOutput.tail(manager, service.orElseThrow(), failed.get().id());
        List<String> output = new ArrayList<>();
        output.add("the last failed task of " + name + " printed" + (lines.isEmpty() ? " nothing" : ":"));
        lines.forEach(line -> output.add("| " + line));
        return output;
    }
}
