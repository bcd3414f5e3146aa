package io.skep.swarm.service.rollout;

import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates successive snapshots of a service until it converges or fails. It performs no I/O, and the caller supplies
 * the time. Not thread-safe.
 *
 * <p>The rollout fails when the tasks of one slot fail three times for the same reason, because waiting longer would
 * not help. A program may crash right after it starts, so running tasks count as stable only after {@link
 * #STABILITY_PERIOD}. The engine monitors a new task for the same period.
 */
final class RolloutMonitor {

    static final Duration STABILITY_PERIOD = Duration.ofSeconds(5);
    static final Duration SCHEDULING_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration MIN_POLL_DELAY = Duration.ofMillis(250);
    private static final Duration MAX_POLL_DELAY = Duration.ofSeconds(1);

    private static final int MAX_REASONS = 5;

    private final String service;
    private final Duration progressTimeout;
    private final Duration schedulingTimeout;
    private final boolean job;
    private final boolean global;
    /** Whether the restart condition lets a task end successfully, so that a completed task counts as ready. */
    private final boolean mayComplete;

    private final boolean neverRestarts;
    private final Set<String> ignoredTaskIds;
    private final Consumer<String> progressListener;

    /** The last status seen for each task, by task ID. A progress message is sent only when it changes. */
    private final Map<String, String> states = new HashMap<>();

    private final FailedTasks failedTasks = new FailedTasks();

    /** When each task that no node can run was first seen, by {@link #describeUnschedulable}. */
    private final TreeMap<String, Instant> unschedulableSince = new TreeMap<>();
    /** When each task was first seen assigned to a node that had not begun to prepare it, by task ID. */
    private final Map<String, Instant> awaitingNodeSince = new HashMap<>();
    /** Describes the tasks that have waited for their node for longer than the scheduling timeout. */
    private List<String> stalledTasks = List.of();

    private Duration stabilityPeriod = STABILITY_PERIOD;
    /** The running tasks that are being watched for the stability period. Any change of the set restarts the period. */
    private Set<String> stableTaskIds = Set.of();
    /** When the stability period began. Empty until the service first has enough tasks. */
    private Optional<Instant> stableSince = Optional.empty();

    /** The tasks that were still starting when the swarm reported its rollback as completed. */
    private Set<String> rolledBackTaskIds = Set.of();

    /** The progress timeout counts from here. Progress means that more tasks are ready than ever before. */
    private Instant lastProgress;

    private long maxReadyCount = -1;
    private boolean allTasksRun;
    private boolean rollingBack;
    private Duration containersTimeToHealthy = Duration.ZERO;

    /**
     * Creates a monitor.
     *
     * @param ignoredTaskIds the IDs of tasks that failed before this rollout, which are ignored
     * @param progressListener receives a progress message when a task changes state
     */
    RolloutMonitor(
            String service,
            Entries values,
            Set<String> ignoredTaskIds,
            Instant now,
            Consumer<String> progressListener) {
        ServiceSpec spec = ServiceSpec.of(values);
        this.service = service;
        this.progressTimeout = spec.progressTimeout().get();
        // A task that is stopping holds its port and its reservations until it has ended.
        this.schedulingTimeout = TimeLimits.scale(SCHEDULING_TIMEOUT)
                .plus(spec.stopGracePeriod().require().orElse(Duration.ZERO));
        this.job = spec.mode().isJob();
        this.global = spec.mode().isGlobal();
        String restartCondition = spec.restartCondition().orElse("any");
        this.mayComplete = !restartCondition.equals("any");
        this.neverRestarts = restartCondition.equals("none");
        this.ignoredTaskIds = Set.copyOf(ignoredTaskIds);
        this.progressListener = progressListener;
        this.lastProgress = now;
    }

    /** Sets how long the tasks must keep running, instead of {@link #STABILITY_PERIOD}. */
    void requireStableFor(Duration period) {
        stabilityPeriod = period;
    }

    /** Starts the time limits over, because an old task is within its grace period, and may hold what a new one needs. */
    void restartTimeLimits(Instant now) {
        lastProgress = now;
        unschedulableSince.replaceAll((_, _) -> now);
    }

    /** Gives starting tasks the time that their containers' health check allows. Returns whether they had less. */
    boolean allowTimeToHealthy(Duration time) {
        boolean isLonger = time.compareTo(containersTimeToHealthy) > 0;
        containersTimeToHealthy = isLonger ? time : containersTimeToHealthy;
        return isLonger;
    }

    /** Evaluates the next snapshot, taken at {@code now}. */
    RolloutStatus evaluate(RolloutSnapshot snapshot, Instant now) {
        snapshot.tasks().forEach(task -> recordTask(snapshot, task, now));
        updateWaitingTasks(snapshot, now);
        allTasksRun = hasEnoughTasks(snapshot);
        String state = snapshot.updateState();
        if (state.equals("rollback_completed")) {
            return awaitPreviousRelease(snapshot, now);
        }
        // A paused update stays "paused" even if its tasks start later, so it fails only if tasks are missing.
        if (state.equals("rollback_paused") || (state.equals("paused") && !allTasksRun)) {
            return updateFailure(snapshot, "paused");
        }
        if (state.equals("rollback_started") && !rollingBack) {
            // From here on, the tasks that count are those of the earlier spec.
            rollingBack = true;
            maxReadyCount = -1;
        }
        if (readyCount(snapshot) > maxReadyCount) {
            maxReadyCount = readyCount(snapshot);
            lastProgress = now;
        }
        boolean updating = state.equals("updating") || state.equals("rollback_started");
        return updating ? checkProgress(snapshot, now) : checkStability(snapshot, now);
    }

    /** Finds the stalled tasks, and forgets the unschedulable tasks that no longer wait for the same reason. */
    private void updateWaitingTasks(RolloutSnapshot snapshot, Instant now) {
        stalledTasks = snapshot.tasks().stream()
                .filter(SwarmTask::awaitsItsNode)
                .filter(task -> now.isAfter(
                        awaitingNodeSince.computeIfAbsent(task.id(), _ -> now).plus(schedulingTimeout)))
                .map(task -> describeTask(snapshot, task) + ": " + task.state())
                .sorted()
                .toList();
        Set<String> unschedulable = snapshot.tasks().stream()
                .filter(SwarmTask::isUnschedulable)
                .map(task -> describeUnschedulable(snapshot, task))
                .collect(Collectors.toSet());
        unschedulableSince.keySet().retainAll(unschedulable);
    }

    /**
     * Returns a warning about the tasks that failed during the rollout, or empty if none did. A service that converged
     * anyway may fail again.
     */
    Optional<String> crashWarning() {
        long count = failedTasks.count();
        return count == 0
                ? Optional.empty()
                : Optional.of("service " + service + " converged, but " + Wording.count(count, "new task")
                        + " failed during the rollout (" + failedTasks.example()
                        + "). Run: skep logs " + service);
    }

    /**
     * Returns whether the last snapshot has a task that is assigned to a node, but that the node did not begin to
     * prepare within the scheduling timeout. The node has then lost track of the task.
     */
    boolean hasStalledTask() {
        return !stalledTasks.isEmpty();
    }

    /**
     * Fails a rollout that was rolled back, but first waits for the previous release. Swarm may report a rollback as
     * completed while its tasks are still starting, and the failure message should say how many of them run. Only those
     * tasks are awaited: if one fails, its replacement is not.
     */
    private RolloutStatus awaitPreviousRelease(RolloutSnapshot snapshot, Instant now) {
        Set<String> starting = snapshot.tasks().stream()
                .filter(task -> task.isAboutToStart() || isStarting(task))
                .map(SwarmTask::id)
                .collect(Collectors.toSet());
        if (rolledBackTaskIds.isEmpty()) {
            // The wait begins, with a progress timeout of its own.
            rolledBackTaskIds = starting;
            lastProgress = now;
        }
        boolean stillStarting = !Collections.disjoint(starting, rolledBackTaskIds);
        boolean timedOut = hasStalledTask() || now.isAfter(deadline(snapshot));
        return stillStarting && !timedOut ? new RolloutStatus.InProgress() : updateFailure(snapshot, "rolled-back");
    }

    private RolloutStatus checkStability(RolloutSnapshot snapshot, Instant now) {
        List<SwarmTask> running = snapshot.runningTasks();
        if (!hasEnoughTasks(snapshot)) {
            stableTaskIds = Set.of();
            return checkProgress(snapshot, now);
        }
        Set<String> ids = running.stream().map(SwarmTask::id).collect(Collectors.toSet());
        if (stableSince.isEmpty() || !ids.equals(stableTaskIds)) {
            stableTaskIds = ids;
            stableSince = Optional.of(now);
        }
        boolean done = job
                || (snapshot.desiredCount() == 0 && snapshot.tasks().isEmpty())
                || snapshot.updateState().equals("completed");
        boolean stable = !remainingStabilityPeriod(now).isPositive();
        if (done || stable) {
            return new RolloutStatus.Converged();
        }
        boolean flapping = failedTasks.keepFailing()
                || now.isAfter(lastProgress.plus(progressTimeout).plus(stabilityPeriod));
        return flapping
                ? failure(
                        snapshot,
                        defaultOutcome(),
                        "its tasks do not stay running for " + Durations.format(stabilityPeriod.toNanos()))
                : new RolloutStatus.InProgress();
    }

    private Duration remainingStabilityPeriod(Instant now) {
        return Duration.between(now, stableSince.orElse(now).plus(stabilityPeriod));
    }

    private boolean hasEnoughTasks(RolloutSnapshot snapshot) {
        return job
                ? snapshot.completedCount() >= snapshot.desiredCount()
                : readyCount(snapshot) >= snapshot.desiredCount();
    }

    /** Returns the number of tasks that have reached their desired state. */
    private long readyCount(RolloutSnapshot snapshot) {
        return snapshot.runningTasks().size() + (mayComplete ? snapshot.completedCount() : 0);
    }

    private RolloutStatus checkProgress(RolloutSnapshot snapshot, Instant now) {
        if (job && new JobRun(snapshot.tasks(), global).hasFailed()) {
            return failure(snapshot, defaultOutcome(), "its restart policy allows no further attempt");
        }
        boolean stuck = failedTasks.keepFailing()
                || (neverRestarts
                        && failedTasks.count() > 0
                        && snapshot.runningTasks().isEmpty());
        if (stuck) {
            return failure(snapshot, defaultOutcome(), "the same task keeps failing");
        }
        boolean isOverdue = now.isAfter(deadline(snapshot));
        if (unschedulableSince.values().stream()
                .anyMatch(since -> isOverdue || now.isAfter(since.plus(schedulingTimeout)))) {
            return failure(snapshot, "no-node", "no node can run its tasks");
        }
        return isOverdue
                ? failure(
                        snapshot,
                        defaultOutcome(),
                        "it made no progress for " + Durations.format(progressTimeout.toNanos()))
                : new RolloutStatus.InProgress();
    }

    /** The time that the service's own settings prescribe does not count as time without progress. */
    private Instant deadline(RolloutSnapshot snapshot) {
        Duration startTime = snapshot.tasks().stream()
                .filter(RolloutMonitor::isStarting)
                .flatMap(task -> Stream.of(task.template().timeToHealthy(), containersTimeToHealthy))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return lastProgress.plus(progressTimeout).plus(snapshot.idleTime()).plus(startTime);
    }

    /** Returns whether the last snapshot had as many ready tasks as the service wants. */
    boolean allTasksRun() {
        return allTasksRun;
    }

    private void recordTask(RolloutSnapshot snapshot, SwarmTask task, Instant now) {
        if (ignoredTaskIds.contains(task.id())) {
            return;
        }
        String taskName = describeTask(snapshot, task);
        String status = task.error().isEmpty() ? describeState(task) : task.state() + ": " + task.error();
        boolean reportable = task.runsAsDesired() || isStarting(task) || task.hasFailed() || task.isComplete();
        if (!status.equals(states.put(task.id(), status)) && reportable) {
            progressListener.accept(taskName + " " + status);
        }
        if (task.hasFailed()) {
            failedTasks.add(task, slotOf(task), taskName, snapshot.updateState().startsWith("rollback"));
        }
        if (task.isUnschedulable()) {
            unschedulableSince.putIfAbsent(describeUnschedulable(snapshot, task), now);
        }
    }

    private String describeUnschedulable(RolloutSnapshot snapshot, SwarmTask task) {
        return describeTask(snapshot, task) + ": " + task.error();
    }

    static boolean isStarting(SwarmTask task) {
        return task.shouldRun() && task.state().equals("starting");
    }

    /**
     * Describes a task's state. Swarm keeps a task in the state "starting" until its health check passes. The image may
     * define a health check that the spec does not show, which is why the text can say "if it has one".
     */
    private static String describeState(SwarmTask task) {
        if (!isStarting(task)) {
            return task.state();
        }
        Duration startPeriod = task.template().startPeriod();
        return "starting, and waiting for its health check to pass"
                + (task.template().hasHealthCheck() ? "" : ", if it has one")
                + (startPeriod.isPositive()
                        ? " (failures count after " + Durations.format(startPeriod.toNanos()) + ")"
                        : "");
    }

    private String defaultOutcome() {
        return job ? "job-failed" : "not-converged";
    }

    private RolloutStatus updateFailure(RolloutSnapshot snapshot, String outcome) {
        String cause = "the update ended in state " + snapshot.updateState() + " (" + snapshot.updateMessage() + ")";
        return failure(snapshot, outcome, cause);
    }

    private RolloutStatus failure(RolloutSnapshot snapshot, String outcome, String cause) {
        List<String> reasons = new ArrayList<>(stalledTasks);
        reasons.addAll(failedTasks.describe(/* onlyBeforeRollback= */ outcome.equals("rolled-back")));
        reasons.addAll(unschedulableSince.keySet());
        if (reasons.isEmpty()) {
            TreeSet<String> states = new TreeSet<>();
            snapshot.tasks().stream()
                    .filter(task ->
                            !task.runsAsDesired() && !task.desiredState().equals("shutdown"))
                    .forEach(task -> states.add(describeTask(snapshot, task) + ": " + describeState(task)));
            reasons.addAll(states);
        }
        String details = Wording.list(reasons, MAX_REASONS, "; ");
        int running = snapshot.runningTasks().size();
        String summary = job
                ? "Job " + service + " did not finish because " + cause + ": " + snapshot.completedCount() + " of "
                        + snapshot.desiredCount() + " tasks are complete"
                : "Service " + service + " did not converge because " + cause + ": "
                        + running + (running > snapshot.desiredCount() ? "" : " of " + snapshot.desiredCount())
                        + (snapshot.outdated() == 0
                                ? " tasks are running"
                                : " updated tasks are running, plus " + snapshot.outdated()
                                        + " of the previous version");
        return new RolloutStatus.Failed(summary + (details.isEmpty() ? "" : ". " + details), outcome);
    }

    /**
     * Returns how long to wait before the next snapshot: briefly after progress, longer while nothing happens, and never
     * past the end of the stability period. A task that fails between two snapshots still shows in the second.
     */
    Duration pollDelay(Instant now) {
        if (!stableTaskIds.isEmpty()) {
            Duration remaining = remainingStabilityPeriod(now);
            return remaining.isPositive() && remaining.compareTo(MAX_POLL_DELAY) < 0 ? remaining : MAX_POLL_DELAY;
        }
        if (allTasksRun) {
            // Only the swarm's own verdict on the update is missing.
            return MIN_POLL_DELAY;
        }
        long millis = Duration.between(lastProgress, now).toMillis() / 10;
        return Duration.ofMillis(Math.clamp(millis, MIN_POLL_DELAY.toMillis(), MAX_POLL_DELAY.toMillis()));
    }

    private String slotOf(SwarmTask task) {
        return task.slot(job && !global);
    }

    /** Returns a task's name for messages, such as {@code redis.2 on charlie}. */
    private String describeTask(RolloutSnapshot snapshot, SwarmTask task) {
        String node = task.nodeId();
        String name = slotOf(task).equals(node) ? service : service + "." + slotOf(task);
        return node.isEmpty() ? name : name + " on " + snapshot.hostnames().getOrDefault(node, node);
    }

    /** The result of evaluating a snapshot of a rollout. */
    sealed interface RolloutStatus {

        /** The service runs as desired and is stable. */
        record Converged() implements RolloutStatus {}

        /** The rollout is still in progress. */
        record InProgress() implements RolloutStatus {}

        /**
         * The rollout cannot succeed.
         *
         * @param reason an explanation that quotes the tasks' errors
         * @param outcome an identifier for the kind of failure: {@code paused}, {@code rolled-back}, {@code no-node}, {@code
         *     job-failed} or, in all other cases, {@code not-converged}
         */
        record Failed(String reason, String outcome) implements RolloutStatus {}
    }
}
