package io.skep.swarm.service.placement;

import io.skep.swarm.image.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Where the swarm's scheduler may place the tasks of a service; pure.
 *
 * @param constraints each of which a node must meet
 * @param platforms what the image is made for; empty where any node will do
 * @param limit how many tasks of it a node takes at most; 0 for any number
 */
public record Placement(List<String> constraints, List<Platform> platforms, long limit) {
    public Placement {
        constraints = List.copyOf(constraints);
        platforms = List.copyOf(platforms);
    }

    /** That of a service's spec. */
    public static Placement of(JsonNode spec) {
        JsonNode placement = spec.path("TaskTemplate").path("Placement");
        List<String> constraints = new ArrayList<>();
        placement.path("Constraints").forEach(each -> constraints.add(each.asString("")));
        List<Platform> platforms = new ArrayList<>();
        placement.path("Platforms").forEach(each -> platforms.add(Platform.of(each)));
        return new Placement(constraints, platforms, placement.path("MaxReplicas").asLong(0));
    }

    /** The nodes that take any task at all. */
    public static List<ObjectNode> taking(List<ObjectNode> nodes) {
        return Constraint.eligible(nodes, List.of());
    }

    /** Those of the nodes that take a task of the service. */
    public List<ObjectNode> eligible(List<ObjectNode> nodes) {
        return Constraint.eligible(nodes, constraints).stream()
                .filter(node -> fits(Platform.of(node.path("Description").path("Platform"))))
                .toList();
    }

    /** Whether the constraints allow a node, whatever its state. A node whose platform is not known passes those on the platform. */
    public boolean mayAllow(JsonNode node) {
        return constraints.stream()
                .flatMap(text -> Constraint.parse(text).stream())
                .filter(constraint -> !constraint.key().startsWith("node.platform.")
                        || !constraint.value(node).isEmpty())
                .allMatch(constraint -> constraint.fits(node));
    }

    /** How many tasks of the service these nodes take at most. */
    public long most(List<ObjectNode> nodes) {
        long eligible = eligible(nodes).size();
        return limit == 0 && eligible > 0 ? Long.MAX_VALUE : eligible * limit;
    }

    /** What narrows it, for people: {@code  (node.role==worker)}; empty where nothing does. */
    public String shown() {
        List<String> words = new ArrayList<>(constraints);
        if (!platforms.isEmpty()) {
            words.add(platforms.stream().map(Platform::toString).distinct().collect(Collectors.joining(" or ")));
        }
        if (limit > 0) {
            words.add(limit + " on each at most");
        }
        return words.isEmpty() ? "" : " (" + String.join(", ", words) + ")";
    }

    private boolean fits(Platform node) {
        return platforms.isEmpty()
                || !node.known()
                || platforms.stream().anyMatch(each -> !each.known() || each.equals(node));
    }
}
