package io.skep.swarm.health;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.Platform;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.placement.TaskClaim;
import io.skep.swarm.service.spec.ServiceDocument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a service is defined, and why its tasks cannot be placed.
 *
 * @param attributes the running service in the topology's terms. Nothing in it is marked as sensitive, so a caller must
 *     decide what it may show.
 * @param stack the name of its stack, or an empty string
 * @param obstacles why each node cannot take another task, by node ID; empty unless a task waits for a node
 */
public record ServiceDetails(Entries attributes, String stack, Map<String, String> obstacles) {

    /** Describes these services of a full snapshot, by name. */
    static Map<String, ServiceDetails> of(SwarmSnapshot swarm, List<SwarmService> services) {
        Map<String, String> networks = new HashMap<>();
        swarm.networks().orElseThrow().forEach(network -> networks.put(network.id(), network.name()));
        Map<Boolean, List<SwarmTask>> tasks = swarm.allTasks().stream()
                .filter(task -> Set.of("ready", "running", "complete").contains(task.desiredState()))
                .filter(task -> !task.isComplete() && !task.hasFailed())
                .collect(Collectors.partitioningBy(task -> task.state().equals("pending")));
        Set<String> waiting = tasks.getOrDefault(true, List.of()).stream()
                .filter(task -> !task.error().isEmpty())
                .map(SwarmTask::serviceId)
                .collect(Collectors.toSet());
        Map<String, ServiceDetails> details = new HashMap<>();
        for (SwarmService service : services) {
            details.put(
                    service.name(),
                    new ServiceDetails(
                            ServiceDocument.read(service.json(), Entries.NONE, networks, Map.of()),
                            service.stack(),
                            waiting.contains(service.id())
                                    ? obstacles(service, swarm.nodes(), tasks.getOrDefault(false, List.of()))
                                    : Map.of()));
        }
        return details;
    }

    private static Map<String, String> obstacles(SwarmService service, List<NodeView> nodes, List<SwarmTask> placed) {
        Placement placement = Placement.of(service);
        Map<String, List<SwarmTask>> byNode = placed.stream().collect(Collectors.groupingBy(SwarmTask::nodeId));
        Map<String, String> obstacles = new HashMap<>();
        for (NodeView node : nodes) {
            List<SwarmTask> tasks = byNode.getOrDefault(node.id(), List.of());
            placement
                    .obstacleOn(
                            node,
                            tasks.stream().map(TaskClaim::ofTask).reduce(TaskClaim.NONE, TaskClaim::plus),
                            tasks.stream()
                                    .filter(task -> task.serviceId().equals(service.id()))
                                    .count())
                    .ifPresent(obstacle -> obstacles.put(node.id(), describe(obstacle, placement, node)));
        }
        return obstacles;
    }

    private static String describe(Placement.Obstacle obstacle, Placement placement, NodeView node) {
        return switch (obstacle) {
            case UNAVAILABLE -> "is " + node.state() + ", with availability " + node.availability();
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
            case PLATFORM -> "has an unsupported platform, " + Platform.of(node.platform());
            case HOST_PORT -> "already publishes a host-mode port of this service";
            case MAX_PER_NODE -> "already runs the tasks that max_per_node allows";
        };
    }
}
