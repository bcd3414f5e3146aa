package io.skep.swarm.service.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How the tasks of a replicated service are spread over the nodes that may have them, by one reading; pure. It is even when the scheduler,
 * placing them all anew, would have no reason to place them otherwise: no node that has room for one more has two fewer than another; where
 * the service says what to spread over ({@code node.labels.zone}), that holds of the groups first and then within each.
 *
 * @param counts how many tasks each of these nodes has, by its id
 * @param even whether it is so
 */
public record TaskSpread(SortedMap<String, Long> counts, boolean even) {
    public TaskSpread {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    /** That of a service among all nodes and tasks of its swarm. */
    public static TaskSpread of(ObjectNode service, List<ObjectNode> nodes, List<ObjectNode> tasks) {
        JsonNode spec = service.path("Spec");
        Placement placing = Placement.of(spec);
        NodeCapacity room = NodeCapacity.of(spec, tasks);
        String id = service.path("ID").asString("");
        SortedMap<String, Long> counts = new TreeMap<>();
        SortedMap<String, Boolean> takes = new TreeMap<>();
        List<ObjectNode> eligible = placing.eligible(nodes);
        for (ObjectNode node : eligible) {
            String nodeId = node.path("ID").asString("");
            long count = tasks.stream()
                    .filter(task -> task.path("ServiceID").asString("").equals(id))
                    .filter(task ->
                            NodeCapacity.meant(task) && task.path("NodeID").asString("").equals(nodeId))
                    .count();
            counts.put(nodeId, count);
            takes.put(nodeId, (placing.limit() == 0 || count < placing.limit()) && room.on(node));
        }
        List<String> over = new ArrayList<>();
        spec.path("TaskTemplate")
                .path("Placement")
                .path("Preferences")
                .forEach(each ->
                        over.add(each.path("Spread").path("SpreadDescriptor").asString("")));
        return new TaskSpread(counts, even(eligible, counts, takes, over));
    }

    /** The same text for the same tasks on the same nodes. */
    public String fingerprint() {
        return counts.toString();
    }

    private static boolean even(
            List<ObjectNode> nodes, Map<String, Long> counts, Map<String, Boolean> takes, List<String> over) {
        Map<String, List<ObjectNode>> groups = new HashMap<>();
        for (ObjectNode node : nodes) {
            String group = over.isEmpty()
                    ? node.path("ID").asString("")
                    : new Constraint(over.getFirst(), true, "").value(node);
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
        }
        long most = groups.values().stream()
                .mapToLong(group -> sum(group, counts))
                .max()
                .orElse(0);
        boolean here = groups.values().stream()
                .filter(group -> group.stream()
                        .anyMatch(node -> takes.getOrDefault(node.path("ID").asString(""), false)))
                .allMatch(group -> most - sum(group, counts) < 2);
        return here
                && (over.isEmpty()
                        || groups.values().stream()
                                .allMatch(group -> even(group, counts, takes, over.subList(1, over.size()))));
    }

    private static long sum(List<ObjectNode> group, Map<String, Long> counts) {
        return group.stream()
                .mapToLong(node -> counts.getOrDefault(node.path("ID").asString(""), 0L))
                .sum();
    }
}
