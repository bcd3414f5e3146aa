package io.skep.swarm.fake;

import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.placement.TaskClaim;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Keeps count of what the tasks of a fake swarm occupy on each node, so that placing a task never goes through the other
 * tasks. A task holds its ports and reservations until it has ended, but counts as a task of its node only until it is
 * told to stop. Guarded by the lock of the {@link FakeSwarm}.
 */
final class FakeLoad {
    private final Map<String, Share> shareByTask = new HashMap<>();
    private final Map<String, NodeLoad> byNode = new HashMap<>();
    private boolean released;

    private record Share(String nodeId, String serviceId, boolean counts, TaskClaim claim) {}

    private static final class NodeLoad {
        final Map<String, Integer> tasksByService = new HashMap<>();
        final Map<String, Integer> tasksByPort = new HashMap<>();
        int tasks;
        long nanoCpus;
        long memoryBytes;
    }

    /** Records a task's present state. */
    void update(JsonNode task) {
        replace(
                FakeStore.idOf(task),
                FakeTasks.occupiesNode(task)
                        ? new Share(
                                FakeTasks.nodeOf(task),
                                FakeTasks.serviceOf(task),
                                FakeTasks.isWanted(task),
                                TaskClaim.of(new SwarmTask(task).template(), FakeTasks.portsOf(task)))
                        : null);
    }

    void remove(String taskId) {
        replace(taskId, null);
    }

    /** Returns whether a task has released a port or a reservation since the last call. */
    boolean pollReleased() {
        boolean result = released;
        released = false;
        return result;
    }

    TaskClaim heldOn(String nodeId) {
        NodeLoad node = on(nodeId);
        return new TaskClaim(node.nanoCpus, node.memoryBytes, node.tasksByPort.keySet());
    }

    long tasksOn(String nodeId) {
        return on(nodeId).tasks;
    }

    long tasksOn(String nodeId, String serviceId) {
        return on(nodeId).tasksByService.getOrDefault(serviceId, 0);
    }

    private void replace(String taskId, @Nullable Share share) {
        Share before = share == null ? shareByTask.remove(taskId) : shareByTask.put(taskId, share);
        if (before != null) {
            add(before, -1);
            released |= share == null && !before.claim().equals(TaskClaim.NONE);
        }
        if (share != null) {
            add(share, 1);
        }
    }

    private void add(Share share, int sign) {
        NodeLoad node = on(share.nodeId());
        node.nanoCpus += sign * share.claim().nanoCpus();
        node.memoryBytes += sign * share.claim().memoryBytes();
        share.claim().hostPorts().forEach(port -> count(node.tasksByPort, port, sign));
        if (share.counts()) {
            node.tasks += sign;
            count(node.tasksByService, share.serviceId(), sign);
        }
    }

    private static void count(Map<String, Integer> counts, String key, int sign) {
        if (counts.merge(key, sign, Integer::sum) == 0) {
            counts.remove(key);
        }
    }

    private NodeLoad on(String nodeId) {
        return byNode.computeIfAbsent(nodeId, _ -> new NodeLoad());
    }
}
