package io.skep.swarm.fake;

import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.Placement.Obstacle;
import io.skep.swarm.service.placement.TaskSpread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Chooses the node for one task. Like the swarm's scheduler, it prefers the node with the fewest tasks of the service,
 * and then with the fewest tasks in all, within the emptiest group of each spread preference.
 */
final class FakeScheduler {
    private final FakeLoad load;
    private final String serviceId;
    private final int slot;
    private final boolean preassigned;
    private final Placement placement;
    private final List<String> preferences;
    private final List<ObjectNode> nodes;

    /** Creates a scheduler for the nodes as they are now. The task of a global service is offered only its own node. */
    FakeScheduler(FakeStore store, JsonNode task) {
        JsonNode spec = FakeTasks.serviceSpecOf(task);
        this.load = store.load();
        this.serviceId = FakeTasks.serviceOf(task);
        this.slot = FakeTasks.slotOf(task);
        this.preassigned = !FakeTasks.nodeOf(task).isEmpty();
        this.placement = Placement.of(spec);
        this.preferences = TaskSpread.preferences(spec);
        this.nodes = preassigned
                ? store.findById("nodes", FakeTasks.nodeOf(task)).stream().toList()
                : store.list("nodes");
    }

    /** Returns the ID of the best node. Equally good nodes take turns by slot, so that runs repeat. */
    Optional<String> choose(String preferredNodeId) {
        List<ObjectNode> candidates = new ArrayList<>(nodes);
        Collections.rotate(candidates, 1 - Math.max(1, slot));
        candidates.removeIf(node -> obstacleOn(node).isPresent());
        if (candidates.stream().anyMatch(node -> FakeStore.idOf(node).equals(preferredNodeId))) {
            return Optional.of(preferredNodeId);
        }
        Comparator<ObjectNode> byLoad =
                Comparator.comparingLong(this::tasksOn).thenComparingLong(node -> load.tasksOn(FakeStore.idOf(node)));
        List<ObjectNode> scope = nodes;
        for (String preference : preferences) {
            Map<String, List<ObjectNode>> groups =
                    scope.stream().collect(Collectors.groupingBy(node -> TaskSpread.groupOf(node, preference)));
            Map<String, Long> counts = new HashMap<>();
            groups.forEach((group, members) ->
                    counts.put(group, members.stream().mapToLong(this::tasksOn).sum()));
            String emptiest = candidates.stream()
                    .map(node -> TaskSpread.groupOf(node, preference))
                    .min(Comparator.comparingLong(group -> counts.getOrDefault(group, 0L)))
                    .orElse("");
            candidates.removeIf(node -> !TaskSpread.groupOf(node, preference).equals(emptiest));
            scope = groups.getOrDefault(emptiest, List.of());
        }
        return candidates.stream().min(byLoad).map(FakeStore::idOf);
    }

    /** Returns the error of a task that none of the nodes can take. */
    String explain() {
        Map<Obstacle, Long> counts = new EnumMap<>(Obstacle.class);
        nodes.stream()
                .flatMap(node -> obstacleOn(node).stream())
                .forEach(obstacle -> counts.merge(obstacle, 1L, Long::sum));
        String reasons = counts.entrySet().stream()
                .sorted(Map.Entry.<Obstacle, Long>comparingByValue().reversed())
                .map(entry -> entry.getKey().explain(entry.getValue()))
                .collect(Collectors.joining("; "));
        return preassigned ? reasons : "no suitable node (" + reasons + ")";
    }

    private Optional<Obstacle> obstacleOn(ObjectNode node) {
        return placement.obstacleOn(node, load.heldOn(FakeStore.idOf(node)), tasksOn(node));
    }

    private long tasksOn(ObjectNode node) {
        return load.tasksOn(FakeStore.idOf(node), serviceId);
    }
}
