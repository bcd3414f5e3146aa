package io.skep.swarm.status;

import io.skep.swarm.document.SwarmTask;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Computes a service's actual and desired task counts from its mode and its tasks. Has no side effects. */
final class TaskCounts {

    private TaskCounts() {}

    static String modeName(JsonNode mode) {
        if (mode.has("ReplicatedJob")) {
            return "replicated-job";
        }
        if (mode.has("GlobalJob")) {
            return "global-job";
        }
        return mode.has("Global") ? "global" : "replicated";
    }

    static long actualCount(JsonNode mode, List<ObjectNode> tasks) {
        String state = modeName(mode).endsWith("job") ? "complete" : "running";
        return tasks.stream()
                .filter(task -> desiredState(task).equals(state) && state(task).equals(state))
                .count();
    }

    /**
     * Returns the desired task count. For a global service, this is the number of tasks that the swarm has scheduled to
     * run.
     */
    static long desiredCount(JsonNode mode, List<ObjectNode> tasks) {
        return switch (modeName(mode)) {
            case "replicated" -> mode.path("Replicated").path("Replicas").asLong(1);
            case "replicated-job" ->
                mode.path("ReplicatedJob").path("TotalCompletions").asLong(1);
            case "global" -> globalSlots(tasks);
            default ->
                tasks.stream()
                        .filter(task -> desiredState(task).equals("complete") || new SwarmTask(task).hasFailed())
                        .map(TaskFailures::slot)
                        .distinct()
                        .count();
        };
    }

    /**
     * Counts the slots of a global service. A failed task's replacement has the desired state "ready" until the restart
     * delay ends. During an update, a "ready" task shares its node with the running task and is not counted again.
     */
    private static long globalSlots(List<ObjectNode> tasks) {
        List<String> running = nodesOf(tasks, "running");
        return running.size()
                + nodesOf(tasks, "ready").stream()
                        .filter(node -> !running.contains(node))
                        .count();
    }

    /** Returns why the newest task of some slot was not placed or did not start, or an empty string. */
    static String startError(JsonNode mode, List<ObjectNode> tasks) {
        boolean isShort = actualCount(mode, tasks) < desiredCount(mode, tasks);
        return tasks.stream()
                .sorted(Comparator.comparing(task -> TaskFailures.parseTime(task.path("CreatedAt"))))
                .collect(Collectors.toMap(TaskFailures::slot, task -> task, (_, newer) -> newer, TreeMap::new))
                .values()
                .stream()
                .filter(task -> state(task).equals("pending")
                        ? !Set.of("shutdown", "remove").contains(desiredState(task))
                        : isShort && state(task).equals("rejected"))
                .map(task -> task.path("Status").path("Err").asString(""))
                .filter(error -> !error.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static List<String> nodesOf(List<ObjectNode> tasks, String desired) {
        return tasks.stream()
                .filter(task -> desiredState(task).equals(desired))
                .map(task -> task.path("NodeID").asString(""))
                .toList();
    }

    private static String desiredState(ObjectNode task) {
        return task.path("DesiredState").asString("");
    }

    private static String state(ObjectNode task) {
        return task.path("Status").path("State").asString("");
    }
}
