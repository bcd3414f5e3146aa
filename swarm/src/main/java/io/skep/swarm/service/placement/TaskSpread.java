package io.skep.swarm.service.placement;

import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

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
    public static TaskSpread of(SwarmService service, List<NodeView> nodes, List<SwarmTask> tasks) {
        Placement placement = Placement.of(service);

        Map<String, TaskClaim> held = new HashMap<>();
        Map<String, Long> own = new HashMap<>();
        for (SwarmTask task : tasks) {
            if (task.shouldRun()) {
                held.merge(task.nodeId(), TaskClaim.ofTask(task), TaskClaim::plus);
                own.merge(task.nodeId(), task.serviceId().equals(service.id()) ? 1L : 0L, Long::sum);
            }
        }
        SortedMap<String, Long> counts = new TreeMap<>();
        SortedMap<String, Boolean> hasCapacity = new TreeMap<>();
        List<NodeView> eligible = nodes.stream().filter(placement::isEligible).toList();
        for (NodeView node : eligible) {
            String nodeId = node.id();
            long count = own.getOrDefault(nodeId, 0L);
            counts.put(nodeId, count);
            hasCapacity.put(
                    nodeId,
                    placement
                            .obstacleOn(node, held.getOrDefault(nodeId, TaskClaim.NONE), count)
                            .isEmpty());
        }
        return new TaskSpread(
                counts, isEven(eligible, counts, hasCapacity, service.template().preferences()));
    }

    /** Returns the group that a node is in for a spread preference. */
    public static String groupOf(NodeView node, String preference) {
        return new Constraint(preference, true, "").nodeValue(node);
    }

    /** Returns a string that is equal for equal task counts on the same nodes. */
    public String fingerprint() {
        return counts.toString();
    }

    private static boolean isEven(
            List<NodeView> nodes,
            Map<String, Long> counts,
            Map<String, Boolean> hasCapacity,
            List<String> preferences) {
        Map<String, List<NodeView>> groups = new HashMap<>();
        for (NodeView node : nodes) {
            String group = preferences.isEmpty() ? node.id() : groupOf(node, preferences.getFirst());
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
        }
        long maxCount = groups.values().stream()
                .mapToLong(group -> sum(group, counts))
                .max()
                .orElse(0);
        boolean evenAtThisLevel = groups.values().stream()
                .filter(group -> group.stream().anyMatch(node -> hasCapacity.getOrDefault(node.id(), false)))
                .allMatch(group -> maxCount - sum(group, counts) < 2);
        return evenAtThisLevel
                && (preferences.isEmpty()
                        || groups.values().stream()
                                .allMatch(group -> isEven(
                                        group, counts, hasCapacity, preferences.subList(1, preferences.size()))));
    }

    private static long sum(List<NodeView> group, Map<String, Long> counts) {
        return group.stream()
                .mapToLong(node -> counts.getOrDefault(node.id(), 0L))
                .sum();
    }
}
