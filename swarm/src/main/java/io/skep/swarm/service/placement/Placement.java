package io.skep.swarm.service.placement;

import io.skep.swarm.image.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rules that limit where the swarm's scheduler may place a service's tasks. Has no side effects.
 *
 * @param constraints the constraints that a node must satisfy
 * @param platforms the platforms that the image supports, or an empty list for any platform
 * @param maxPerNode the maximum number of tasks per node, or 0 for no limit
 */
public record Placement(List<String> constraints, List<Platform> platforms, long maxPerNode) {
    public Placement {
        constraints = List.copyOf(constraints);
        platforms = List.copyOf(platforms);
    }

    /** Reads the placement from an Engine API service spec. */
    public static Placement of(JsonNode spec) {
        JsonNode placement = spec.path("TaskTemplate").path("Placement");
        List<String> constraints = new ArrayList<>();
        placement.path("Constraints").forEach(entry -> constraints.add(entry.asString("")));
        List<Platform> platforms = new ArrayList<>();
        placement.path("Platforms").forEach(entry -> platforms.add(Platform.of(entry)));
        return new Placement(
                constraints, platforms, placement.path("MaxReplicas").asLong(0));
    }

    /** Returns the nodes that are ready and active, and so accept tasks. */
    public static List<ObjectNode> schedulableNodes(List<ObjectNode> nodes) {
        return Constraint.eligibleNodes(nodes, List.of());
    }

    /** Returns the nodes that can run a task of the service. */
    public List<ObjectNode> eligibleNodes(List<ObjectNode> nodes) {
        return Constraint.eligibleNodes(nodes, constraints).stream()
                .filter(node ->
                        supportsPlatform(Platform.of(node.path("Description").path("Platform"))))
                .toList();
    }

    /**
     * Returns whether the constraints allow a node, regardless of its state. A node with an unknown platform passes the
     * platform constraints.
     */
    public boolean mayAllow(JsonNode node) {
        return constraints.stream()
                .flatMap(text -> Constraint.parse(text).stream())
                .filter(constraint -> !constraint.key().startsWith("node.platform.")
                        || !constraint.nodeValue(node).isEmpty())
                .allMatch(constraint -> constraint.matches(node));
    }

    /** Returns the maximum number of the service's tasks that these nodes can run. */
    public long maxTasks(List<ObjectNode> nodes) {
        long eligible = eligibleNodes(nodes).size();
        return maxPerNode == 0 && eligible > 0 ? Long.MAX_VALUE : eligible * maxPerNode;
    }

    /**
     * Returns the restrictions as a suffix for messages, such as {@code  (node.role==worker)}, or an empty string if
     * there are none.
     */
    public String describe() {
        List<String> restrictions = new ArrayList<>(constraints);
        if (!platforms.isEmpty()) {
            restrictions.add(
                    platforms.stream().map(Platform::toString).distinct().collect(Collectors.joining(" or ")));
        }
        if (maxPerNode > 0) {
            restrictions.add("at most " + maxPerNode + " per node");
        }
        return restrictions.isEmpty() ? "" : " (" + String.join(", ", restrictions) + ")";
    }

    private boolean supportsPlatform(Platform nodePlatform) {
        return platforms.isEmpty()
                || !nodePlatform.isKnown()
                || platforms.stream().anyMatch(platform -> !platform.isKnown() || platform.equals(nodePlatform));
    }
}
