package io.skep.swarm.service.rollout;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.ModeMapper;
import io.skep.swarm.service.spec.Services;
import io.skep.swarm.service.spec.TaskSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state of a service at one moment during a rollout.
 *
 * @param desiredCount the desired number of tasks
 * @param tasks the tasks created for the current spec, or those of a job's latest run
 * @param outdated the number of tasks with an earlier spec that are still running during an update
 * @param updateState the state of the rolling update, or an empty string if there is none
 * @param updateMessage the swarm's status message for that update
 * @param hostnames the hostnames by node ID
 */
record RolloutSnapshot(
        long desiredCount,
        List<TaskSnapshot> tasks,
        long outdated,
        String updateState,
        String updateMessage,
        Map<String, String> hostnames) {

    RolloutSnapshot {
        tasks = List.copyOf(tasks);
        hostnames = Map.copyOf(hostnames);
    }

    static RolloutSnapshot of(EngineReader manager, ObjectNode service, Entries spec)
            throws RemoteException, InterruptedException {
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        TreeMap<String, String> hostnames = new TreeMap<>();
        nodes.forEach(node -> hostnames.put(
                node.path("ID").asString(""),
                node.path("Description").path("Hostname").asString("?")));
        long desiredCount = ModeMapper.isGlobal(spec)
                ? Placement.of(service.path("Spec")).eligibleNodes(nodes).size()
                : Values.longOf(spec, "replicas").orElse(1L);
        JsonNode updateStatus = service.path("UpdateStatus");
        String id = service.path("ID").asString("");
        List<TaskSnapshot> current =
                ModeMapper.isJob(spec) ? JobRun.read(manager, service).tasks() : Services.currentTasks(manager, id);
        boolean updating =
                Set.of("updating", "paused").contains(updateStatus.path("State").asString(""));
        return new RolloutSnapshot(
                desiredCount,
                current,
                updating ? countOutdated(manager, id, current) : 0,
                updateStatus.path("State").asString(""),
                updateStatus.path("Message").asString(""),
                hostnames);
    }

    private static long countOutdated(EngineReader manager, String id, List<TaskSnapshot> current)
            throws RemoteException, InterruptedException {
        Set<String> updated = current.stream().map(TaskSnapshot::id).collect(Collectors.toSet());
        return manager.list(ApiPath.to("/tasks").withFilters(Map.of("service", List.of(id)))).stream()
                .map(TaskSnapshot::of)
                .filter(task -> task.isRunning() && !updated.contains(task.id()))
                .count();
    }

    /** Returns the tasks that are running and are meant to keep running. */
    List<TaskSnapshot> runningTasks() {
        return tasks.stream().filter(TaskSnapshot::isRunning).toList();
    }

    /**
     * Returns the number of tasks that completed successfully. They count toward convergence if they are not restarted.
     */
    long completedCount() {
        return tasks.stream().filter(task -> task.state().equals("complete")).count();
    }

    /** Returns a task's name for messages, such as {@code redis.2 on charlie}. */
    String describeTask(String service, TaskSnapshot task) {
        String name = task.slot().equals(task.nodeId()) ? service : service + "." + task.slot();
        return task.nodeId().isEmpty() ? name : name + " on " + hostnames.getOrDefault(task.nodeId(), task.nodeId());
    }
}
