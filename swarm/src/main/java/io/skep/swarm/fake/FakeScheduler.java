package io.skep.swarm.fake;

import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.Placement.Obstacle;
import io.skep.swarm.service.placement.TaskClaim;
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
 * Chooses nodes for the tasks of one service, during one round of reconciliation. Like the swarm's scheduler, it
 * prefers the node with the fewest tasks of the service, within the emptiest group of each spread preference.
 */
final class FakeScheduler {
    private final Placement placement;
    private final List<String> preferences;
    private final List<ObjectNode> nodes;
    private final List<ObjectNode> eligible;
    private final Map<String, TaskClaim> heldByNode = new HashMap<>();
    private final Map<String, Long> tasksByNode = new HashMap<>();

    /** Creates a scheduler for the nodes and tasks as they are now. */
    FakeScheduler(FakeStore store, ObjectNode service) {
        this.placement = Placement.of(service.path("Spec"));
        this.preferences = TaskSpread.preferences(service.path("Spec"));
        this.nodes = store.list("nodes");
        this.eligible = placement.eligibleNodes(nodes);
        List<ObjectNode> ownTasks = store.tasksOf(FakeStore.idOf(service));
        ownTasks.stream()
                .filter(FakeTasks::isRunning)
                .forEach(task -> tasksByNode.merge(FakeTasks.nodeOf(task), 1L, Long::sum));
        if (!placement.claim().equals(TaskClaim.NONE)) {
            store.list("tasks").stream().filter(FakeTasks::isRunning).forEach(this::hold);
        }
    }

    /** Returns the IDs of the nodes on which a global service has a task. */
    List<String> eligibleNodeIds() {
        return eligible.stream().map(FakeStore::idOf).toList();
    }

    /** Keeps a task's ports and reservations taken. */
    void hold(JsonNode task) {
        heldByNode.merge(FakeTasks.nodeOf(task), TaskClaim.ofTask(task), TaskClaim::plus);
    }

    /** Counts a task that has started. */
    void add(JsonNode task) {
        hold(task);
        tasksByNode.merge(FakeTasks.nodeOf(task), 1L, Long::sum);
    }

    /** Stops counting a task that is being shut down. It holds its ports and reservations for the rest of the round. */
    void retire(JsonNode task) {
        tasksByNode.merge(FakeTasks.nodeOf(task), -1L, Long::sum);
    }

    /** Returns whether a node can take one more task. */
    boolean fits(ObjectNode node) {
        return obstacleOn(node).isEmpty();
    }

    /** Returns the ID of the node for a slot's task. Equally good nodes take turns by slot, so that runs repeat. */
    Optional<String> choose(int slot, String preferredNodeId) {
        List<ObjectNode> candidates = new ArrayList<>(eligible);
        Collections.rotate(candidates, 1 - slot);
        candidates.removeIf(node -> !fits(node));
        if (candidates.stream().anyMatch(node -> FakeStore.idOf(node).equals(preferredNodeId))) {
            return Optional.of(preferredNodeId);
        }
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
        return candidates.stream().min(Comparator.comparingLong(this::tasksOn)).map(FakeStore::idOf);
    }

    /** Returns the error of a task that none of the nodes can take. A global task is offered only its own node. */
    String explain(String onlyNodeId) {
        Map<Obstacle, Long> counts = new EnumMap<>(Obstacle.class);
        nodes.stream()
                .filter(node -> onlyNodeId.isEmpty() || FakeStore.idOf(node).equals(onlyNodeId))
                .flatMap(node -> obstacleOn(node).stream())
                .forEach(obstacle -> counts.merge(obstacle, 1L, Long::sum));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<Obstacle, Long>comparingByValue().reversed())
                .map(entry -> entry.getKey().explain(entry.getValue()))
                .collect(Collectors.joining("; ", "no suitable node (", ")"));
    }

    private Optional<Obstacle> obstacleOn(ObjectNode node) {
        return placement.obstacleOn(node, heldByNode.getOrDefault(FakeStore.idOf(node), TaskClaim.NONE), tasksOn(node));
    }

    private long tasksOn(ObjectNode node) {
        return tasksByNode.getOrDefault(FakeStore.idOf(node), 0L);
    }
}
