package io.skep.swarm.service.placement;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A placement constraint such as {@code node.role==worker}, evaluated the way the swarm's scheduler does. Has no side
 * effects.
 */
public record Constraint(String key, boolean mustEqual, String expected) {

    private static final Pattern PATTERN = Pattern.compile("\\s*(.+?)\\s*(==|!=)\\s*(.*?)\\s*");

    /** Parses a constraint, or returns empty if the text is not one. */
    public static Optional<Constraint> parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        return matcher.matches()
                ? Optional.of(new Constraint(matcher.group(1), matcher.group(2).equals("=="), matcher.group(3)))
                : Optional.empty();
    }

    /** Returns the ready, active nodes that satisfy all the constraints. */
    static List<ObjectNode> eligibleNodes(List<ObjectNode> nodes, List<String> constraints) {
        return nodes.stream()
                .filter(node -> node.path("Status").path("State").asString("").equals("ready"))
                .filter(node ->
                        node.path("Spec").path("Availability").asString("").equals("active"))
                .filter(node -> constraints.stream()
                        .map(Constraint::parse)
                        .flatMap(Optional::stream)
                        .allMatch(constraint -> constraint.matches(node)))
                .toList();
    }

    boolean matches(JsonNode node) {
        return mustEqual == nodeValue(node).equalsIgnoreCase(expected);
    }

    /** Returns the node's value for the key, or an empty string if it has none. */
    String nodeValue(JsonNode node) {
        JsonNode description = node.path("Description");
        JsonNode value = switch (key.toLowerCase(Locale.ROOT)) {
            case "node.id" -> node.path("ID");
            case "node.hostname" -> description.path("Hostname");
            case "node.ip" -> node.path("Status").path("Addr");
            case "node.role" -> node.path("Spec").path("Role");
            case "node.platform.os" -> description.path("Platform").path("OS");
            case "node.platform.arch" -> description.path("Platform").path("Architecture");
            default ->
                key.startsWith("engine.labels.")
                        ? description.path("Engine").path("Labels").path(key.substring("engine.labels.".length()))
                        : node.path("Spec").path("Labels").path(key.replaceFirst("^node\\.labels\\.", ""));
        };
        return value.asString("");
    }
}
