package io.skep.swarm.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
     * Finds the unrecovered failures of a service.
     *
     * @param tasks all tasks of the service, including its history
     */
    static TaskFailures of(List<ObjectNode> tasks, Instant now) {
        Map<String, List<ObjectNode>> slots = tasks.stream()
                .sorted(Comparator.comparing((ObjectNode task) -> parseTime(task.path("CreatedAt"))))
                .collect(Collectors.groupingBy(TaskFailures::slot, TreeMap::new, Collectors.toList()));
        List<ObjectNode> failed = slots.values().stream()
                .flatMap(slot -> unrecoveredFailures(slot, now).stream())
                .sorted(Comparator.comparing(TaskFailures::endTime))
                .toList();
        if (failed.isEmpty()) {
            return NONE;
        }
        String error = failed.getLast().path("Status").path("Err").asString("");
        return new TaskFailures(failed.size(), error.isEmpty() ? "the task exited with code 0" : error);
    }

    /**
     * Returns the consecutive failures at the end of a slot's history, unless the slot has since recovered. An update
     * starts a new history.
     */
    private static List<ObjectNode> unrecoveredFailures(List<ObjectNode> slot, Instant now) {
        JsonNode spec = slot.getLast().path("Spec");
        List<ObjectNode> failed = slot.reversed().stream()
                .takeWhile(
                        task -> task.path("Spec").equals(spec) && !state(task).equals("shutdown"))
                .filter(TaskFailures::hasCrashed)
                .toList();
        Duration recoveryPeriod = failed.stream()
                .limit(failed.size() > 1 ? failed.size() : 0)
                .map(task -> Duration.between(parseTime(task.path("CreatedAt")), endTime(task))
                        .multipliedBy(2))
                .reduce(RECOVERY_PERIOD, (first, second) -> first.compareTo(second) > 0 ? first : second);
        return !failed.isEmpty() && now.isBefore(endTime(failed.getFirst()).plus(recoveryPeriod)) ? failed : List.of();
    }

    /** Returns whether a task crashed. An exit code of 0 counts only if the task is meant to run forever. */
    private static boolean hasCrashed(JsonNode task) {
        boolean longRunning = !task.has("JobIteration")
                && Set.of("", "any")
                        .contains(task.path("Spec")
                                .path("RestartPolicy")
                                .path("Condition")
                                .asString(""));
        return Set.of("failed", "rejected").contains(state(task))
                || (longRunning && state(task).equals("complete"));
    }

    static String slot(JsonNode task) {
        int slot = task.path("Slot").asInt(0);
        return slot > 0 ? Integer.toString(slot) : task.path("NodeID").asString("");
    }

    private static String state(JsonNode task) {
        return task.path("Status").path("State").asString("");
    }

    private static Instant endTime(JsonNode task) {
        return parseTime(task.path("Status").path("Timestamp"));
    }

    static Instant parseTime(JsonNode text) {
        return text.isString() ? Instant.parse(text.asString()) : Instant.EPOCH;
    }
}
