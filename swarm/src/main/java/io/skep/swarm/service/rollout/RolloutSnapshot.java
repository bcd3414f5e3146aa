package io.skep.swarm.service.rollout;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.service.placement.Placement;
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
 * What one reading shows of a service that is on its way.
 *
 * @param wanted how many tasks are asked for
 * @param tasks those made for the present spec
 * @param outdated how many tasks of an earlier spec still run during an update
 * @param update the state of a rolling update, empty for none
 * @param message what the swarm says of that update
 * @param hostnames by node id
 */
record RolloutSnapshot(
        long wanted, List<TaskSnapshot> tasks, long outdated, String update, String message, Map<String, String> hostnames) {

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
        long wanted = ModeMapper.global(spec)
                ? Placement.of(service.path("Spec")).eligible(nodes).size()
                : Values.longOf(spec, "replicas").orElse(1L);
        JsonNode update = service.path("UpdateStatus");
        String id = service.path("ID").asString("");
        List<TaskSnapshot> current = Services.current(manager, id);
        boolean updating =
                Set.of("updating", "paused").contains(update.path("State").asString(""));
        return new RolloutSnapshot(
                wanted,
                current,
                updating ? outdated(manager, id, current) : 0,
                update.path("State").asString(""),
                update.path("Message").asString(""),
                hostnames);
    }

    private static long outdated(EngineReader manager, String id, List<TaskSnapshot> current)
            throws RemoteException, InterruptedException {
        Set<String> updated = current.stream().map(TaskSnapshot::id).collect(Collectors.toSet());
        return manager.list(ApiPath.to("/tasks").filtered(Map.of("service", List.of(id)))).stream()
                .map(TaskSnapshot::of)
                .filter(task -> task.running() && !updated.contains(task.id()))
                .count();
    }

    /** The tasks that run and are meant to. */
    List<TaskSnapshot> running() {
        return tasks.stream().filter(TaskSnapshot::running).toList();
    }

    /** The tasks that did what they were for and ended, which counts where they are not to be replaced. */
    long completed() {
        return tasks.stream().filter(task -> task.state().equals("complete")).count();
    }

    /** A task for people: {@code redis.2 on charlie}. */
    String called(String service, TaskSnapshot task) {
        String name = task.slot().equals(task.nodeId()) ? service : service + "." + task.slot();
        return task.nodeId().isEmpty() ? name : name + " on " + hostnames.getOrDefault(task.nodeId(), task.nodeId());
    }
}
