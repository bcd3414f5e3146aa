package io.skep.swarm.health;

import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskCause;
import io.skep.swarm.engineapi.document.TaskTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The task failures that a service has not yet recovered from. Counting running tasks does not reveal them, because a
 * task in a crash loop is running most of the time.
 *
 * @param count the number of failed tasks
 * @param lastError why the task that failed last has ended
 * @param repeated whether the replacement of a failed task has failed too. A power cut fails many tasks, but each only once.
 * @param finished whether the engines say that each of the tasks has exited by itself with status 0
 */
public record TaskFailures(int count, String lastError, boolean repeated, boolean finished) {
    public static final TaskFailures NONE = new TaskFailures(0, "", /* repeated= */ false, /* finished= */ false);

    /**
     * The minimum time without a failure after which a slot counts as recovered. After repeated failures, the time must
     * also be twice the lifetime of the longest-lived failed task.
     */
    private static final Duration RECOVERY_PERIOD = Duration.ofMinutes(10);

    /**
     * Matches the task errors that {@code skep swarm restore} causes. The backup lists tasks whose containers no longer
     * exist. The restore also blocks new containers for a while, by making the engine's {@code containers} directory
     * read-only. Neither error says anything about the task that now runs in the slot.
     */
    private static final Pattern RESTORE_ERROR =
            Pattern.compile("^No such container: |mkdir \\S*/containers/\\p{XDigit}+: read-only file system");

    /**
     * Matches the task error that a volume backup causes. To keep tasks from starting while a service is stopped, the
     * backup replaces the volume's data directory with a symbolic link that points to itself.
     */
    private static final Pattern BACKUP_ERROR =
            Pattern.compile("/volumes/[\\w.-]+/_data.*too many (levels of symbolic )?links");

    /** The swarm may learn this much later that a task has stopped. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    /**
     * Returns the history without the crashes that happened up to the last backup that stopped the volume's tasks. A
     * backup stops tasks without the swarm's knowledge, so the swarm records them as crashed.
     *
     * @param backupStops when a backup last stopped the tasks of each volume, by the volume's name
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
        boolean repeated = bySlot(failed).size() < failed.size();
        boolean finished = failed.stream().allMatch(task -> task.cause().equals(Optional.of(new TaskCause.Finished())));
        return new TaskFailures(failed.size(), failed.getLast().reason(), repeated, finished);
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
                .filter(task -> !(slot.getLast().isRunning() && wasReplacedBeforeItEnded(task, slot)))
                .filter(task -> !(slot.getLast().isRunning()
                        && RESTORE_ERROR.matcher(task.error()).find()))
                .toList();
        // A single failure gets the plain RECOVERY_PERIOD. After several, the period is at least twice the longest
        // lifetime of a failed task, so that a slow crash loop does not look recovered.
        Duration recoveryPeriod = failed.stream()
                .limit(failed.size() > 1 ? failed.size() : 0)
                .map(task -> Duration.between(startTime(task), endTime(task)).multipliedBy(2))
                .reduce(RECOVERY_PERIOD, (first, second) -> first.compareTo(second) > 0 ? first : second);
        return !failed.isEmpty() && now.isBefore(endTime(failed.getFirst()).plus(recoveryPeriod)) ? failed : List.of();
    }

    /**
     * Returns whether the swarm had already moved a task to another node when its end was reported. A host that returns
     * after a power cut reports its old tasks as failed, which says nothing about the tasks that replaced them.
     */
    private static boolean wasReplacedBeforeItEnded(SwarmTask task, List<SwarmTask> slot) {
        return slot.stream()
                .skip(slot.indexOf(task) + 1L)
                .limit(1)
                .anyMatch(replacement -> !replacement.nodeId().equals(task.nodeId())
                        && startTime(replacement).plus(REPORT_DELAY).isBefore(endTime(task)));
    }

    private static boolean hasCrashed(SwarmTask task) {
        return task.hasFailed() || task.hasEndedUnexpectedly();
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
