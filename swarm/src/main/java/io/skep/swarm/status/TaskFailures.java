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
 * The failures that a service has not yet recovered from. A task that keeps crashing is running most of the time, so
 * counting running tasks misses it.
 *
 * @param count the number of failed tasks
 * @param lastError the error of the task that failed last
 */
public record TaskFailures(int count, String lastError) {
    public static final TaskFailures NONE = new TaskFailures(0, "");

    /** A slot has recovered once it has gone this long without a failure, and twice as long as its failed tasks lasted. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    /**
     * Finds the unrecovered failures of a service.
     *
     * @param tasks all tasks of the service, including its history
     */
    static TaskFailures of(List<ObjectNode> tasks, Instant now) {
        Map<String, List<ObjectNode>> slots = tasks.stream()
                .sorted(Comparator.comparing((ObjectNode task) -> time(task.path("CreatedAt"))))
                .collect(Collectors.groupingBy(TaskFailures::slot, TreeMap::new, Collectors.toList()));
        List<ObjectNode> failed = slots.values().stream()
                .flatMap(slot -> unrecovered(slot, now).stream())
                .sorted(Comparator.comparing(TaskFailures::ended))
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
    private static List<ObjectNode> unrecovered(List<ObjectNode> slot, Instant now) {
        JsonNode spec = slot.getLast().path("Spec");
        List<ObjectNode> failed = slot.reversed().stream()
                .takeWhile(
                        task -> task.path("Spec").equals(spec) && !state(task).equals("shutdown"))
                .filter(TaskFailures::crashed)
                .toList();
        Duration quiet = failed.stream()
                .limit(failed.size() > 1 ? failed.size() : 0)
                .map(task -> Duration.between(time(task.path("CreatedAt")), ended(task))
                        .multipliedBy(2))
                .reduce(QUIET, (one, other) -> one.compareTo(other) > 0 ? one : other);
        return !failed.isEmpty() && now.isBefore(ended(failed.getFirst()).plus(quiet)) ? failed : List.of();
    }

    /** Returns whether a task crashed. An exit code of 0 counts only if the task is meant to run forever. */
    private static boolean crashed(JsonNode task) {
        boolean forever = !task.has("JobIteration")
                && Set.of("", "any")
                        .contains(task.path("Spec")
                                .path("RestartPolicy")
                                .path("Condition")
                                .asString(""));
        return Set.of("failed", "rejected").contains(state(task))
                || (forever && state(task).equals("complete"));
    }

    private static String slot(JsonNode task) {
        int slot = task.path("Slot").asInt(0);
        return slot > 0 ? Integer.toString(slot) : task.path("NodeID").asString("");
    }

    private static String state(JsonNode task) {
        return task.path("Status").path("State").asString("");
    }

    private static Instant ended(JsonNode task) {
        return time(task.path("Status").path("Timestamp"));
    }

    private static Instant time(JsonNode text) {
        return text.isString() ? Instant.parse(text.asString()) : Instant.EPOCH;
    }
}
