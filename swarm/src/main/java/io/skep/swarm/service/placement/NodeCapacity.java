package io.skep.swarm.service.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Determines from resource reservations whether a node can fit one more task of a service. Has no side effects.
 *
 * @param nanoCpus the CPU that one task reserves, in billionths of a CPU
 * @param memoryBytes the memory that one task reserves, in bytes
 * @param reservedByNode the total reservations of all services' tasks, by node ID
 */
record NodeCapacity(long nanoCpus, long memoryBytes, Map<String, NodeCapacity> reservedByNode) {

    static NodeCapacity of(JsonNode spec, List<ObjectNode> tasks) {
        Map<String, NodeCapacity> reservedByNode = new HashMap<>();
        for (ObjectNode task : tasks) {
            if (isAssigned(task)) {
                reservedByNode.merge(
                        task.path("NodeID").asString(""),
                        fromReservations(task.path("Spec"), Map.of()),
                        (first, second) -> new NodeCapacity(
                                first.nanoCpus + second.nanoCpus, first.memoryBytes + second.memoryBytes, Map.of()));
            }
        }
        return fromReservations(spec.path("TaskTemplate"), reservedByNode);
    }

    /** Returns whether a task is assigned to a node and should be running, so that it holds its reservations. */
    static boolean isAssigned(JsonNode task) {
        return task.path("DesiredState").asString("").equals("running")
                && !task.path("NodeID").asString("").isEmpty();
    }

    /** Returns whether a node has capacity for one more task. */
    boolean fitsOn(JsonNode node) {
        JsonNode total = node.path("Description").path("Resources");
        NodeCapacity used = reservedByNode.getOrDefault(node.path("ID").asString(""), new NodeCapacity(0, 0, Map.of()));
        return (nanoCpus == 0 || total.path("NanoCPUs").asLong(0) - used.nanoCpus >= nanoCpus)
                && (memoryBytes == 0 || total.path("MemoryBytes").asLong(0) - used.memoryBytes >= memoryBytes);
    }

    private static NodeCapacity fromReservations(JsonNode template, Map<String, NodeCapacity> reservedByNode) {
        JsonNode reservations = template.path("Resources").path("Reservations");
        return new NodeCapacity(
                reservations.path("NanoCPUs").asLong(0),
                reservations.path("MemoryBytes").asLong(0),
                reservedByNode);
    }
}
