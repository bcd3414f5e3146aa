package io.skep.swarm.service.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whether nodes have room for one more task of a service, by what tasks reserve; pure.
 *
 * @param processors billionths of one that a task of the service reserves
 * @param memory bytes that it reserves
 * @param taken what the tasks of all services reserve, by the id of their node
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

    /** Whether a task is to run, and so takes its place. */
    static boolean meant(JsonNode task) {
        return task.path("DesiredState").asString("").equals("running")
                && !task.path("NodeID").asString("").isEmpty();
    }

    /** Whether a node has room for one more. */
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
