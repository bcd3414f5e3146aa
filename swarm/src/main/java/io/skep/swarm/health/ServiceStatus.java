package io.skep.swarm.health;

import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.rollout.FailedPull;
import io.skep.swarm.service.rollout.ScheduledJob;
import io.skep.swarm.service.writer.StoppedSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The status of a service and its tasks at one moment.
 *
 * @param managed whether this state manages the service
 * @param mode one of {@code replicated global replicated-job global-job}
 * @param running the number of running tasks or, for a job, of completed tasks
 * @param desired the desired number of tasks
 * @param updateState the engine's state for the current or last update, or an empty string if there is none
 * @param startError why a task cannot start, such as {@code no suitable node (...)}, or an empty string
 * @param withoutNode whether it is a global service for which no node is eligible, so that it has not even a pending task
 * @param ranOnce whether it is not a job, but a command that has succeeded and needs no further task
 * @param stopped whether skep has stopped it between its old and its new tasks
 * @param pullError which node cannot pull the image and what the registry has answered
 * @param runningImages the images of the running tasks, which differ from {@code image} during or after a failed update
 * @param awaitedNodes the only nodes that could run it, by ID, if none of them accepts tasks; otherwise empty
 * @param stalledNodes the nodes that were given one of its tasks long ago and have not begun it, by ID
 */
public record ServiceStatus(
        String name,
        boolean managed,
        String mode,
        long running,
        long desired,
        String updateState,
        String image,
        TaskFailures failures,
        String startError,
        boolean withoutNode,
        boolean ranOnce,
        boolean stopped,
        Optional<Schedule> schedule,
        Optional<FailedPull.Explanation> pullError,
        List<String> runningImages,
        List<String> awaitedNodes,
        Set<String> stalledNodes) {

    /** A node begins a task at once. The margin is for its clock, which dates the task's state. */
    private static final Duration STALLED_AFTER = Duration.ofMinutes(1);

    /**
     * The status of a scheduled job.
     *
     * @param next the time of the next run, as of the moment the status was read
     * @param missed the time of a run that was due but did not start, if there is one
     */
    public record Schedule(ScheduledJob job, Optional<Instant> next, Optional<Instant> missed) {}

    /** Returns whether the service has at least the desired number of tasks. */
    public boolean hasAllTasks() {
        return running >= desired;
    }

    /** Returns the images that run, which after a failed release are not the one in the spec. Without a task, returns that one. */
    public List<String> shownImages() {
        return runningImages.isEmpty() ? List.of(image) : runningImages;
    }

    public boolean isJob() {
        return mode.endsWith("job");
    }

    /** Returns whether it should be running, and has no running task. */
    public boolean isDown() {
        return !isJob() && running == 0 && (desired > 0 || withoutNode || stopped);
    }

    /** Computes the status from all tasks of the service, including its history. */
    static ServiceStatus of(
            SwarmService service,
            List<SwarmTask> history,
            List<NodeView> nodes,
            boolean managed,
            Optional<FailedPull.Explanation> pullError,
            Instant now) {
        // The swarm keeps the complete tasks of a job's earlier runs.
        List<SwarmTask> tasks = history.stream()
                .filter(task -> task.jobIteration().orElse(0L) == service.jobIteration())
                .toList();
        String goal = service.mode().isJob() ? "complete" : "running";
        long running = tasks.stream()
                .filter(task -> task.desiredState().equals(goal) && task.state().equals(goal))
                .count();
        boolean ranOnce = ranOnce(service, tasks);
        long desired = ranOnce ? 0 : desiredCount(service, tasks);
        return new ServiceStatus(
                service.name(),
                managed,
                service.mode().keyword(),
                running,
                desired,
                service.updateState(),
                service.image(),
                service.mode().isJob() || ranOnce ? TaskFailures.NONE : TaskFailures.of(tasks, now),
                startError(tasks, running < desired),
                service.mode().isGlobal()
                        && !service.mode().isJob()
                        && desired == 0
                        && nodes.stream().noneMatch(Placement.of(service)::isEligible),
                ranOnce,
                StoppedSpec.isStopped(service),
                ScheduledJob.of(service, tasks).map(job -> new Schedule(job, job.next(now), job.missed(now))),
                pullError,
                tasks.stream()
                        .filter(SwarmTask::runsAsDesired)
                        .map(task -> task.template().image())
                        .distinct()
                        .sorted()
                        .toList(),
                awaitedNodes(Placement.of(service), nodes),
                stalledNodes(tasks, now));
    }

    private static Set<String> stalledNodes(List<SwarmTask> tasks, Instant now) {
        return tasks.stream()
                .filter(SwarmTask::awaitsItsNode)
                .filter(task -> task.since().orElse(now).plus(STALLED_AFTER).isBefore(now))
                .map(SwarmTask::nodeId)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static List<String> awaitedNodes(Placement placement, List<NodeView> nodes) {
        List<NodeView> suitable =
                nodes.stream().filter(node -> placement.capacityOf(node) > 0).toList();
        return suitable.stream().anyMatch(Placement::isSchedulable)
                ? List.of()
                : suitable.stream().map(NodeView::id).toList();
    }

    /** A command may end long after the apply, and then keeps its replica. */
    private static boolean ranOnce(SwarmService service, List<SwarmTask> tasks) {
        boolean endedLater = OneShot.mayEndLater(service)
                && !tasks.isEmpty()
                && TaskFailures.bySlot(tasks).stream().allMatch(slot -> OneShot.hasSucceeded(slot.getLast()));
        return endedLater || OneShot.hasCompleted(service);
    }

    /** For a global service, this is the number of tasks that the swarm has scheduled to run. */
    private static long desiredCount(SwarmService service, List<SwarmTask> tasks) {
        return switch (service.mode()) {
            case REPLICATED -> service.replicas().orElse(1L);
            case REPLICATED_JOB -> service.totalCompletions();
            case GLOBAL -> globalSlots(tasks);
            case GLOBAL_JOB ->
                tasks.stream()
                        .filter(task -> task.desiredState().equals("complete") || task.hasFailed())
                        .map(SwarmTask::slot)
                        .distinct()
                        .count();
        };
    }

    /**
     * Counts the slots of a global service. A failed task's replacement has the desired state "ready" until the restart
     * delay ends. During an update, a "ready" task shares its node with the running task and is not counted again.
     */
    private static long globalSlots(List<SwarmTask> tasks) {
        List<String> running = tasks.stream()
                .filter(SwarmTask::shouldRun)
                .map(SwarmTask::nodeId)
                .toList();
        return running.size()
                + tasks.stream()
                        .filter(task -> task.desiredState().equals("ready") && !running.contains(task.nodeId()))
                        .count();
    }

    /**
     * Returns why the newest task of some slot was not placed or did not start, or an empty string.
     *
     * @param isShort whether the service has fewer tasks than desired. A rejected task counts only then.
     */
    private static String startError(List<SwarmTask> tasks, boolean isShort) {
        return TaskFailures.bySlot(tasks).stream()
                .map(List::getLast)
                .filter(task -> Set.of("new", "pending").contains(task.state())
                        ? !task.isUnwanted()
                        : isShort && task.state().equals("rejected"))
                .map(SwarmTask::reason)
                .filter(error -> !error.isEmpty())
                .findFirst()
                .orElse("");
    }
}
