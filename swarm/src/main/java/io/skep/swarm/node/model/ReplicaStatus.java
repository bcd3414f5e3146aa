package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.document.SwarmService;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.service.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The task counts of a replicated service at one point in time.
 *
 * @param id the service ID
 * @param replicas the desired number of tasks, excluding surge replicas
 * @param surges the number of extra replicas added for a drain, by the ID of the drained node
 * @param managed whether this state created or imported the service
 * @param startsFirst whether the service's updates start a new task before stopping the old one
 * @param running the number of tasks that are running as desired, by node ID
 * @param irreplaceable why a task would not be replaced if it stopped, by node ID
 * @param schedulingError why a task cannot be scheduled; empty if every task has a node
 */
public record ReplicaStatus(
        String id,
        String name,
        long replicas,
        SortedMap<String, Long> surges,
        boolean managed,
        boolean startsFirst,
        SortedMap<String, Long> running,
        SortedMap<String, String> irreplaceable,
        Optional<String> schedulingError) {

    /** Returns the status of every replicated service. Global services and jobs have no replica count to maintain. */
    public static List<ReplicaStatus> of(EngineReader manager, ReadContext context)
            throws RemoteException, InterruptedException {
        List<ObjectNode> tasks = manager.list(ApiPath.to("/tasks"));
        List<ReplicaStatus> statuses = new ArrayList<>();
        for (ObjectNode service : manager.list(ApiPath.to("/services"))) {
            JsonNode replicas =
                    service.path("Spec").path("Mode").path("Replicated").path("Replicas");
            if (replicas.isNumber()) {
                statuses.add(of(service, replicas.asLong(), tasks, context));
            }
        }
        return statuses;
    }

    private static ReplicaStatus of(ObjectNode service, long replicas, List<ObjectNode> tasks, ReadContext context) {
        String id = service.path("ID").asString("");
        JsonNode spec = service.path("Spec");
        SortedMap<String, Long> surges = new TreeMap<>();
        spec.path("Labels").properties().stream()
                .filter(label -> label.getKey().startsWith(OwnerLabels.SURGE_PREFIX))
                .forEach(label -> surges.put(
                        label.getKey().substring(OwnerLabels.SURGE_PREFIX.length()),
                        label.getValue().asLong(0)));
        SortedMap<String, Long> running = new TreeMap<>();
        Optional<String> schedulingError = Optional.empty();
        SortedMap<String, String> irreplaceable = new TreeMap<>();
        List<ObjectNode> serviceTasks = tasks.stream()
                .filter(task -> task.path("ServiceID").asString("").equals(id))
                .toList();
        for (ObjectNode task : serviceTasks) {
            if (!task.path("DesiredState").asString("").equals("running")) {
                continue;
            }
            String error = task.path("Status").path("Err").asString("");
            if (isRunning(task)) {
                String node = task.path("NodeID").asString("");
                running.merge(node, 1L, Long::sum);
                RestartPolicy.noReplacementReason(task, serviceTasks)
                        .ifPresent(reason -> irreplaceable.put(node, reason));
            } else if (task.path("NodeID").asString("").isEmpty() && !error.isEmpty()) {
                schedulingError = Optional.of(error);
            }
        }
        return new ReplicaStatus(
                id,
                spec.path("Name").asString(""),
                replicas - surges.values().stream().mapToLong(Long::longValue).sum(),
                surges,
                ServiceType.isManaged(context, new SwarmService(service)),
                spec.path("UpdateConfig").path("Order").asString("").equals("start-first"),
                running,
                irreplaceable,
                schedulingError);
    }

    public static boolean isRunning(JsonNode task) {
        return task.path("Status").path("State").asString("").equals("running");
    }

    /**
     * Returns a task's state, followed by Swarm's error message if there is one, such as {@code rejected No such
     * image}.
     */
    public static String describeTask(JsonNode task) {
        JsonNode status = task.path("Status");
        return (status.path("State").asString("unknown") + " "
                        + status.path("Err").asString(""))
                .strip();
    }

    /** Returns the number of tasks running on the node. */
    public long runningOn(String nodeId) {
        return running.getOrDefault(nodeId, 0L);
    }

    /**
     * Returns a message if draining the node would permanently stop a task of this service, or empty if it would not.
     */
    public Optional<String> lossOn(String nodeId) {
        return Optional.ofNullable(irreplaceable.get(nodeId))
                .map(reason -> "Swarm would not replace the tasks of service " + name + ", because " + reason);
    }

    /** Returns the total number of running tasks. */
    public long totalRunning() {
        return running.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of tasks running on other nodes. */
    public long runningElsewhere(String nodeId) {
        return totalRunning() - runningOn(nodeId);
    }

    /** Returns whether fewer tasks are running than desired. */
    public boolean isDegraded() {
        return totalRunning() < replicas;
    }

    /** Returns a summary such as {@code web runs 1 of 2 tasks}, followed by the scheduling error if there is one. */
    public String describe() {
        return name + " runs " + totalRunning() + " of " + replicas + " tasks"
                + schedulingError.map(reason -> " (" + reason + ")").orElse("");
    }
}
