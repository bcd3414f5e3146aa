package io.skep.swarm.status;

import io.skep.swarm.document.SwarmTask;
import io.skep.swarm.document.TaskTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The task failures that a service has not yet recovered from. Counting running tasks does not reveal them, because a
 * task in a crash loop is running most of the time.
 *
 * @param count the number of failed tasks
 * @param lastError the error of the task that failed last
 */
public record TaskFailures(int count, String lastError) {
    public static final TaskFailures NONE = new TaskFailures(0, "");

    /**
     * The minimum time without a failure after which a slot counts as recovered. After repeated failures, the time must
     * also be twice the lifetime of the longest-lived failed task.
     */
    private static final Duration RECOVERY_PERIOD = Duration.ofMinutes(10);

    /**
     * The errors that a restore of the swarm causes: the containers of the backup's tasks are gone, and it holds back new
     * ones by making the engine's {@code containers} directory read-only. Neither says anything about the task that runs
     * in their place.
     */
    private static final Pattern RESTORE_ERROR =
            Pattern.compile("^No such container: |mkdir \\S*/containers/\\p{XDigit}+: read-only file system");

    /** A backup that stops a service puts a link to itself in place of the volume's data, so that no task starts meanwhile. */
    private static final Pattern BACKUP_ERROR =
            Pattern.compile("/volumes/[\\w.-]+/_data.*too many (levels of symbolic )?links");

    /** The swarm may learn this much later that a task has stopped. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    /**
     * Leaves out the tasks that had ended when a backup last stopped their volume's tasks. To the swarm, those have crashed.
     *
     * @param backupStops the times of those stops, by the volume's name
     */
    static List<SwarmTask> sinceBackup(List<SwarmTask> history, Map<String, Instant> backupStops) {
        return history.stream()
                .filter(task -> !task.isUnwanted() || !hasCrashed(task) || !endedByBackup(task, backupStops))
                .toList();
    }

    private static boolean endedByBackup(SwarmTask task, Map<String, Instant> backupStops) {
        return task.template().mounts().stream()
                .anyMatch(mount -> endTime(task)
                        .minus(REPORT_DELAY)
                        .isBefore(backupStops.getOrDefault(mount.source(), Instant.MIN)));
    }

    /**
     * Finds the unrecovered failures of a service.
     *
     * @param tasks all tasks of the service, including its history
     */
    static TaskFailures of(List<SwarmTask> tasks, Instant now) {
        List<SwarmTask> failed = bySlot(tasks).stream()
                .flatMap(slot -> unrecoveredFailures(slot, now).stream())
                .sorted(Comparator.comparing(TaskFailures::endTime))
                .toList();
        if (failed.isEmpty()) {
            return NONE;
        }
        String error = failed.getLast().error();
        return new TaskFailures(failed.size(), error.isEmpty() ? "the task exited with code 0" : error);
    }

    /**
     * Returns the consecutive failures at the end of a slot's history, unless the slot has since recovered. An update
     * starts a new history, and so does a backup that has stopped the service.
     */
    private static List<SwarmTask> unrecoveredFailures(List<SwarmTask> slot, Instant now) {
        TaskTemplate template = slot.getLast().template();
        List<SwarmTask> failed = slot.reversed().stream()
                .takeWhile(task ->
                        task.template().equals(template) && !task.state().equals("shutdown"))
                .takeWhile(task -> !(slot.getLast().isRunning()
                        && BACKUP_ERROR.matcher(task.error()).find()))
                .filter(TaskFailures::hasCrashed)
                .filter(task -> !(slot.getLast().isRunning()
                        && RESTORE_ERROR.matcher(task.error()).find()))
                .toList();
        Duration recoveryPeriod = failed.stream()
                .limit(failed.size() > 1 ? failed.size() : 0)
                .map(task -> Duration.between(startTime(task), endTime(task)).multipliedBy(2))
                .reduce(RECOVERY_PERIOD, (first, second) -> first.compareTo(second) > 0 ? first : second);
        return !failed.isEmpty() && now.isBefore(endTime(failed.getFirst()).plus(recoveryPeriod)) ? failed : List.of();
    }

    /** Returns whether a task crashed. An exit code of 0 counts only if the task is meant to run forever. */
    private static boolean hasCrashed(SwarmTask task) {
        return task.hasFailed()
                || (task.isComplete()
                        && task.jobIteration().isEmpty()
                        && task.template().restartCondition().equals("any"));
    }

    private static Instant endTime(SwarmTask task) {
        return task.since().orElse(Instant.EPOCH);
    }

    private static Instant startTime(SwarmTask task) {
        return task.createdAt().orElse(Instant.EPOCH);
    }

    /** Returns the history of each slot, oldest task first. */
    static Collection<List<SwarmTask>> bySlot(List<SwarmTask> tasks) {
        return tasks.stream()
                .sorted(Comparator.comparing(TaskFailures::startTime))
                .collect(Collectors.groupingBy(SwarmTask::slot, TreeMap::new, Collectors.toList()))
                .values();
    }
}
