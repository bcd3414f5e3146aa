package io.skep.swarm.service.task;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Waits until some tasks have ended, or their grace periods have. It has no time limit of its own, and names each task that may take
 * long with the time that it has left. Use each instance only once.
 */
public final class GraceWait {

    /** The time that the swarm may need to pass on its order, and the engine to kill a task at the end of its period. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** The limit for a task that the managers have forgotten. Its engine still kills it at the end of the real period. */
    private static final Duration UNKNOWN_PERIOD = Duration.ofHours(1);

    /** A step's progress line repeats its last message, so the time left must be renewed more often than that line. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

    private static final int MAX_NAMES = 3;

    private final ApplyContext context;
    private final Duration defaultPeriod;
    private final Map<String, Instant> firstSeen = new HashMap<>();
    private final Map<String, Instant> signalled = new HashMap<>();
    private Instant nextReport = Instant.MIN;

    public GraceWait(ApplyContext context) {
        this.context = context;
        this.defaultPeriod = DefaultStopTimeout.of(context);
    }

    /** Notes that skep itself has just asked a task to stop, so that its period starts now. */
    void startPeriod(LiveTask task) {
        signalled.put(task.id(), context.now());
    }

    boolean hasStartedPeriod(LiveTask task) {
        return signalled.containsKey(task.id());
    }

    /** Returns at once, after one read, if there is no task. */
    void await(RetryPolicy.Probe<List<LiveTask>, RemoteException> tasks) throws RemoteException, InterruptedException {
        outlasting(tasks)
                .forEach(task -> context.warnNow(
                        WORKLOAD_DISRUPTED, "task " + task.name() + " did not stop within its grace period"));
    }

    /** Waits in the same way, and returns the tasks that have outlasted their periods. */
    List<LiveTask> outlasting(RetryPolicy.Probe<List<LiveTask>, RemoteException> tasks)
            throws RemoteException, InterruptedException {
        Instant start = context.now();
        List<LiveTask> live = tasks.run();
        while (isWaitingFor(live)) {
            long elapsed = Duration.between(start, context.now()).toMillis();
            context.sleep(Duration.ofMillis(Math.clamp(elapsed / 10, 200, 3_000)));
            live = tasks.run();
        }
        return live;
    }

    /** Returns whether one of these stopping tasks has time left, and reports on them. */
    public boolean isWaitingFor(List<LiveTask> live) {
        Instant now = context.now();
        live.forEach(task -> firstSeen.putIfAbsent(task.id(), now));
        List<LiveTask> inPeriod =
                live.stream().filter(task -> now.isBefore(deadline(task))).toList();
        List<String> slow = inPeriod.stream()
                .filter(task -> task.gracePeriod(defaultPeriod)
                        .map(TaskTemplate::isLongGracePeriod)
                        .orElse(true))
                .map(task -> task.name() + " (" + timeLeft(task, now) + ")")
                .sorted()
                .toList();
        if (!slow.isEmpty() && !now.isBefore(nextReport)) {
            context.progress(
                    "waiting for " + Wording.count(slow.size(), "task") + " to stop: " + Wording.list(slow, MAX_NAMES));
            nextReport = now.plus(REPORT_INTERVAL);
        }
        return !inPeriod.isEmpty();
    }

    /** Counts on skep's own clock, so that a manager's clock that is wrong cannot shorten the wait. */
    private Instant deadline(LiveTask task) {
        Duration period = task.gracePeriod(defaultPeriod).orElse(UNKNOWN_PERIOD);
        Instant asked = signalled.get(task.id());
        return asked != null
                ? asked.plus(period)
                : firstSeen.getOrDefault(task.id(), context.now()).plus(period).plus(TimeLimits.scale(MARGIN));
    }

    /** The task may have been stopping since before this wait. The swarm's order was then its last change. */
    private String timeLeft(LiveTask task, Instant now) {
        if (task.gracePeriod(defaultPeriod).isEmpty()) {
            return "its service was removed; up to " + format(Duration.between(now, deadline(task))) + " left";
        }
        Duration period = task.gracePeriod(defaultPeriod).get();
        Instant seen = firstSeen.getOrDefault(task.id(), now);
        Instant asked = signalled.getOrDefault(
                task.id(),
                task.listed()
                        .filter(_ -> task.isStopping())
                        .flatMap(SwarmTask::updatedAt)
                        .filter(time -> time.isBefore(seen) && time.isAfter(seen.minus(period)))
                        .orElse(seen));
        return format(Duration.between(now, asked.plus(period))) + " of " + format(period) + " left";
    }

    private static String format(Duration time) {
        Duration rounded = Duration.ofSeconds(time.plusMillis(500).toSeconds());
        return Durations.format(Collections.max(List.of(rounded, Duration.ZERO)).toNanos());
    }
}
