package io.skep.swarm.service.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Determines from resource reservations whether a node can fit one more task of a service. Has no side effects.
 *
 * @param processors the CPU that one task reserves, in billionths of a CPU
 * @param memory the memory that one task reserves, in bytes
 * @param taken the total reservations of all services' tasks, by node ID
 */
record NodeCapacity(long processors, long memory, Map<String, NodeCapacity> taken) {

    static NodeCapacity of(JsonNode spec, List<ObjectNode> tasks) {
        Map<String, NodeCapacity> taken = new HashMap<>();
        for (ObjectNode task : tasks) {
            if (meant(task)) {
                taken.merge(
                        task.path("NodeID").asString(""),
                        reserved(task.path("Spec"), Map.of()),
                        (one, other) ->
                                new NodeCapacity(one.processors + other.processors, one.memory + other.memory, Map.of()));
            }
        }
        return reserved(spec.path("TaskTemplate"), taken);
    }

    /** Returns whether a task is assigned to a node and should be running, so that it holds its reservations. */
    static boolean meant(JsonNode task) {
        return task.path("DesiredState").asString("").equals("running")
                && !task.path("NodeID").asString("").isEmpty();
    }

    /** Returns whether a node has capacity for one more task. */
    boolean on(JsonNode node) {
        JsonNode all = node.path("Description").path("Resources");
        NodeCapacity used = taken.getOrDefault(node.path("ID").asString(""), new NodeCapacity(0, 0, Map.of()));
        return (processors == 0 || all.path("NanoCPUs").asLong(0) - used.processors >= processors)
                && (memory == 0 || all.path("MemoryBytes").asLong(0) - used.memory >= memory);
    }

    private static NodeCapacity reserved(JsonNode template, Map<String, NodeCapacity> taken) {
        JsonNode reserved = template.path("Resources").path("Reservations");
        return new NodeCapacity(
                reserved.path("NanoCPUs").asLong(0),
                reserved.path("MemoryBytes").asLong(0),
                taken);
    }
}
