package io.skep.swarm.status;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.Platform;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.TaskClaim;
import io.skep.swarm.service.spec.ServiceDocument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How a service is defined, and why its tasks cannot be placed.
 *
 * @param attributes the running service in the topology's terms. Nothing in it is marked as sensitive, so a caller must
 *     decide what it may show.
 * @param stack the name of its stack, or an empty string
 * @param obstacles why each node cannot take another task, by node ID; empty unless a task waits for a node
 */
public record ServiceDetails(Entries attributes, String stack, Map<String, String> obstacles) {

    /** Reads all services, by name. */
    static Map<String, ServiceDetails> readAll(EngineReader manager) throws RemoteException, InterruptedException {
        Map<String, String> networks = new HashMap<>();
        manager.list(ApiPath.to("/networks"))
                .forEach(network -> networks.put(
                        network.path("Id").asString(""), network.path("Name").asString("")));
        List<ObjectNode> nodes = manager.list(ApiPath.to("/nodes"));
        Map<Boolean, List<ObjectNode>> tasks = manager.list(ApiPath.to("/tasks")).stream()
                .filter(task -> Set.of("ready", "running", "complete")
                        .contains(task.path("DesiredState").asString("")))
                .filter(task -> !Set.of("complete", "failed", "rejected")
                        .contains(task.at("/Status/State").asString("")))
                .collect(Collectors.partitioningBy(
                        task -> task.at("/Status/State").asString("").equals("pending")));
        Set<JsonNode> waiting = tasks.getOrDefault(true, List.of()).stream()
                .filter(task -> !task.at("/Status/Err").asString("").isEmpty())
                .map(task -> task.path("ServiceID"))
                .collect(Collectors.toSet());
        Map<String, ServiceDetails> details = new HashMap<>();
        for (ObjectNode service : manager.list(ApiPath.to("/services"))) {
            details.put(
                    service.at("/Spec/Name").asString(""),
                    new ServiceDetails(
                            ServiceDocument.read(service, Entries.NONE, networks, Map.of()),
                            service.at("/Spec/Labels")
                                    .path(StackNames.NAMESPACE_LABEL)
                                    .asString(""),
                            waiting.contains(service.path("ID"))
                                    ? obstacles(service, nodes, tasks.getOrDefault(false, List.of()))
                                    : Map.of()));
        }
        return details;
    }

    private static Map<String, String> obstacles(JsonNode service, List<ObjectNode> nodes, List<ObjectNode> placed) {
        Placement placement = Placement.of(service.path("Spec"));
        Map<JsonNode, List<ObjectNode>> byNode =
                placed.stream().collect(Collectors.groupingBy(task -> task.path("NodeID")));
        Map<String, String> obstacles = new HashMap<>();
        for (ObjectNode node : nodes) {
            List<ObjectNode> tasks = byNode.getOrDefault(node.path("ID"), List.of());
            placement
                    .obstacleOn(
                            node,
                            tasks.stream().map(TaskClaim::ofTask).reduce(TaskClaim.NONE, TaskClaim::plus),
                            tasks.stream()
                                    .filter(task -> task.path("ServiceID").equals(service.path("ID")))
                                    .count())
                    .ifPresent(obstacle ->
                            obstacles.put(node.path("ID").asString(""), describe(obstacle, placement, node)));
        }
        return obstacles;
    }

    private static String describe(Placement.Obstacle obstacle, Placement placement, JsonNode node) {
        return switch (obstacle) {
            case UNAVAILABLE ->
                "is " + node.at("/Status/State").asString("unknown") + ", with availability "
                        + node.at("/Spec/Availability").asString("");
            case RESOURCES -> "has too little unreserved CPU or memory";
            // The expected values are left out, because they may be sensitive.
            case CONSTRAINTS ->
                "does not satisfy the constraint on "
                        + placement.constraints().stream()
                                .filter(constraint ->
                                        !placement.retaining(constraint::equals).satisfiesConstraints(node))
                                .map(Constraint::key)
                                .distinct()
                                .collect(Collectors.joining(" and "));
            case PLATFORM -> "has an unsupported platform, " + Platform.of(node.at("/Description/Platform"));
            case HOST_PORT -> "already publishes a host-mode port of this service";
            case MAX_PER_NODE -> "already runs the tasks that max_per_node allows";
        };
    }
}
