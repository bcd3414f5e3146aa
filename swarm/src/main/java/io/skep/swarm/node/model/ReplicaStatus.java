package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.OwnerLabels;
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
 * How a service with a number of replicas stands, by one reading.
 *
 * @param id of the service
 * @param replicas how many tasks it asks for, but for those that are too many
 * @param surges how many are too many because a node is being drained, by the id of that node
 * @param ours whether this state made it or took it up
 * @param overlapping whether its own updates start the new task before the old one is stopped
 * @param running how many tasks run that are meant to, by the id of their node
 * @param irreplaceable why a task would not be replaced if it stopped, by the id of its node
 * @param homeless why a task of it finds no node; empty where each has one
 */
public record ReplicaStatus(
        String id,
        String name,
        long replicas,
        SortedMap<String, Long> surges,
        boolean ours,
        boolean overlapping,
        SortedMap<String, Long> running,
        SortedMap<String, String> irreplaceable,
        Optional<String> homeless) {

    /** All of them; global services and jobs have no number to keep. */
    public static List<ReplicaStatus> of(EngineReader manager, ReadContext window) throws RemoteException, InterruptedException {
        List<ObjectNode> tasks = manager.list(ApiPath.to("/tasks"));
        List<ReplicaStatus> all = new ArrayList<>();
        for (ObjectNode service : manager.list(ApiPath.to("/services"))) {
            JsonNode replicas =
                    service.path("Spec").path("Mode").path("Replicated").path("Replicas");
            if (replicas.isNumber()) {
                all.add(of(service, replicas.asLong(), tasks, window));
            }
        }
        return all;
    }

    private static ReplicaStatus of(ObjectNode service, long replicas, List<ObjectNode> tasks, ReadContext window) {
        String id = service.path("ID").asString("");
        JsonNode spec = service.path("Spec");
        SortedMap<String, Long> surges = new TreeMap<>();
        spec.path("Labels").properties().stream()
                .filter(label -> label.getKey().startsWith(OwnerLabels.SURGE))
                .forEach(label -> surges.put(
                        label.getKey().substring(OwnerLabels.SURGE.length()),
                        label.getValue().asLong(0)));
        SortedMap<String, Long> running = new TreeMap<>();
        Optional<String> homeless = Optional.empty();
        SortedMap<String, String> irreplaceable = new TreeMap<>();
        List<ObjectNode> own = tasks.stream()
                .filter(task -> task.path("ServiceID").asString("").equals(id))
                .toList();
        for (ObjectNode task : own) {
            if (!task.path("DesiredState").asString("").equals("running")) {
                continue;
            }
            String error = task.path("Status").path("Err").asString("");
            if (runs(task)) {
                String node = task.path("NodeID").asString("");
                running.merge(node, 1L, Long::sum);
                RestartPolicy.forbidsReplacing(task, own).ifPresent(why -> irreplaceable.put(node, why));
            } else if (task.path("NodeID").asString("").isEmpty() && !error.isEmpty()) {
                homeless = Optional.of(error);
            }
        }
        return new ReplicaStatus(
                id,
                spec.path("Name").asString(""),
                replicas - surges.values().stream().mapToLong(Long::longValue).sum(),
                surges,
                ServiceType.ours(window, service),
                spec.path("UpdateConfig").path("Order").asString("").equals("start-first"),
                running,
                irreplaceable,
                homeless);
    }

    public static boolean runs(JsonNode task) {
        return task.path("Status").path("State").asString("").equals("running");
    }

    /** What a task is, and why where the swarm says so: {@code rejected No such image}. */
    public static String shown(JsonNode task) {
        JsonNode status = task.path("Status");
        return (status.path("State").asString("unknown") + " "
                        + status.path("Err").asString(""))
                .strip();
    }

    /** How many of its tasks run on a node. */
    public long on(String nodeId) {
        return running.getOrDefault(nodeId, 0L);
    }

    /** Says that draining a node would stop a task of this service for good; empty if it would not. */
    public Optional<String> lossOn(String nodeId) {
        return Optional.ofNullable(irreplaceable.get(nodeId))
                .map(why -> "Swarm would not replace the tasks of service " + name + ", because " + why);
    }

    /** How many of its tasks run at all. */
    public long total() {
        return running.values().stream().mapToLong(Long::longValue).sum();
    }

    /** How many of its tasks run on other nodes. */
    public long elsewhere(String nodeId) {
        return total() - on(nodeId);
    }

    /** Whether fewer run than it asks for. */
    public boolean lacking() {
        return total() < replicas;
    }

    /** {@code web runs 1 of 2 tasks}, and why where the swarm says so. */
    public String shown() {
        return name + " runs " + total() + " of " + replicas + " tasks"
                + homeless.map(why -> " (" + why + ")").orElse("");
    }
}
