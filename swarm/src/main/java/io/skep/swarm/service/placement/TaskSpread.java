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
 * A snapshot of how the tasks of a replicated service are spread over its eligible nodes. Has no side effects.
 *
 * <p>A spread is even if the scheduler would have no reason to place the tasks differently: no node with capacity for
 * another task has two or more fewer tasks than another node. If the service has spread preferences, such as {@code
 * node.labels.zone}, this must hold between the groups first and then within each group.
 *
 * @param counts the task count of each eligible node, by node ID
 * @param even whether the spread is even
 */
public record TaskSpread(SortedMap<String, Long> counts, boolean even) {
    public TaskSpread {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    /** Computes the spread of a service from all nodes and tasks in its swarm. */
    public static TaskSpread of(ObjectNode service, List<ObjectNode> nodes, List<ObjectNode> tasks) {
        JsonNode spec = service.path("Spec");
        Placement placement = Placement.of(spec);
        String id = service.path("ID").asString("");
        Map<String, TaskClaim> held = new HashMap<>();
        Map<String, Long> own = new HashMap<>();
        for (ObjectNode task : tasks) {
            if (task.path("DesiredState").asString("").equals("running")) {
                String nodeId = task.path("NodeID").asString("");
                held.merge(nodeId, TaskClaim.ofTask(task), TaskClaim::plus);
                own.merge(nodeId, task.path("ServiceID").asString("").equals(id) ? 1L : 0L, Long::sum);
            }
        }
        SortedMap<String, Long> counts = new TreeMap<>();
        SortedMap<String, Boolean> hasCapacity = new TreeMap<>();
        List<ObjectNode> eligible = placement.eligibleNodes(nodes);
        for (ObjectNode node : eligible) {
            String nodeId = node.path("ID").asString("");
            long count = own.getOrDefault(nodeId, 0L);
            counts.put(nodeId, count);
            hasCapacity.put(
                    nodeId,
                    placement
                            .obstacleOn(node, held.getOrDefault(nodeId, TaskClaim.NONE), count)
                            .isEmpty());
        }
        return new TaskSpread(counts, isEven(eligible, counts, hasCapacity, preferences(spec)));
    }

    /** Returns the labels that a service spec spreads its tasks over, the most significant first. */
    public static List<String> preferences(JsonNode spec) {
        return spec.at("/TaskTemplate/Placement/Preferences")
                .valueStream()
                .map(preference -> preference.at("/Spread/SpreadDescriptor").asString(""))
                .toList();
    }

    /** Returns the group that a node is in for a spread preference. */
    public static String groupOf(JsonNode node, String preference) {
        return new Constraint(preference, true, "").nodeValue(node);
    }

    /** Returns a string that is equal for equal task counts on the same nodes. */
    public String fingerprint() {
        return counts.toString();
    }

    private static boolean isEven(
            List<ObjectNode> nodes,
            Map<String, Long> counts,
            Map<String, Boolean> hasCapacity,
            List<String> preferences) {
        Map<String, List<ObjectNode>> groups = new HashMap<>();
        for (ObjectNode node : nodes) {
            String group = preferences.isEmpty() ? node.path("ID").asString("") : groupOf(node, preferences.getFirst());
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
        }
        long maxCount = groups.values().stream()
                .mapToLong(group -> sum(group, counts))
                .max()
                .orElse(0);
        boolean evenAtThisLevel = groups.values().stream()
                .filter(group -> group.stream()
                        .anyMatch(
                                node -> hasCapacity.getOrDefault(node.path("ID").asString(""), false)))
                .allMatch(group -> maxCount - sum(group, counts) < 2);
        return evenAtThisLevel
                && (preferences.isEmpty()
                        || groups.values().stream()
                                .allMatch(group -> isEven(
                                        group, counts, hasCapacity, preferences.subList(1, preferences.size()))));
    }

    private static long sum(List<ObjectNode> group, Map<String, Long> counts) {
        return group.stream()
                .mapToLong(node -> counts.getOrDefault(node.path("ID").asString(""), 0L))
                .sum();
    }
}
