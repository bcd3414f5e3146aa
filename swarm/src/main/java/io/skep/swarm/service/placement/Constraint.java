package io.skep.swarm.service.placement;

import io.skep.plans.hcl.net.Cidr;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * A placement constraint such as {@code node.role==worker}, evaluated the way the swarm's scheduler does. Has no side
 * effects.
 *
 * <p>Nodes are documents of the Engine API. In the document of a planned node, a JSON null stands for a value that is
 * known only after the apply. Source: {@code NodeMatches} in SwarmKit's manager/constraint/constraint.go.
 */
public record Constraint(String key, boolean mustEqual, String expected) {
    private static final Pattern PATTERN = Pattern.compile("\\s*(.+?)\\s*(==|!=)\\s*(.*?)\\s*");
    private static final String NODE_LABELS = "node.labels.";
    private static final String ENGINE_LABELS = "engine.labels.";

    /** Parses a constraint, or returns empty if the text is not one. */
    public static Optional<Constraint> parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        return matcher.matches()
                ? Optional.of(new Constraint(matcher.group(1), matcher.group(2).equals("=="), matcher.group(3)))
                : Optional.empty();
    }

    /** Returns whether the node satisfies the constraint, or may do so because its value is not known. */
    public boolean mayMatch(JsonNode node) {
        return valueOf(node)
                .filter(value -> value.isNull() || matches(value.asString("")))
                .isPresent();
    }

    /** Returns whether the node is known to satisfy the constraint. */
    public boolean mustMatch(JsonNode node) {
        return mayMatch(node) && valueOf(node).filter(JsonNode::isNull).isEmpty();
    }

    /** Returns whether a change of a node may make it break the constraint. */
    public boolean mayBreak(JsonNode before, JsonNode after) {
        return !valueOf(after).equals(valueOf(before)) && !mustMatch(after);
    }

    /** Returns whether the constraint is about something that the topology sets on a node: its role or a label. */
    public boolean isAboutNodeSpec() {
        return key.equalsIgnoreCase("node.role") || hasPrefix(NODE_LABELS);
    }

    /** Returns the node's value for the key, or an empty string if it has none. */
    String nodeValue(JsonNode node) {
        return valueOf(node).map(value -> value.asString("")).orElse("");
    }

    private boolean matches(String value) {
        if (key.equalsIgnoreCase("node.ip")) {
            Optional<Cidr> address = Cidr.parseAddress(value);
            return Cidr.parseBlockOrAddress(expected)
                    .filter(range ->
                            mustEqual == address.filter(range::contains).isPresent())
                    .isPresent();
        }
        return mustEqual == value.equalsIgnoreCase(expected);
    }

    /** Returns empty for a key that the swarm does not know, which no node satisfies with either operator. */
    private Optional<JsonNode> valueOf(JsonNode node) {
        JsonNode description = node.path("Description");
        if (hasPrefix(NODE_LABELS)) {
            return Optional.of(label(node.path("Spec"), NODE_LABELS));
        } else if (hasPrefix(ENGINE_LABELS)) {
            return Optional.of(label(description.path("Engine"), ENGINE_LABELS));
        }
        return switch (key.toLowerCase(Locale.ROOT)) {
            case "node.id" -> Optional.of(node.path("ID"));
            case "node.hostname" -> Optional.of(description.path("Hostname"));
            case "node.ip" -> Optional.of(node.path("Status").path("Addr"));
            case "node.role" -> Optional.of(node.path("Spec").path("Role"));
            case "node.platform.os" -> Optional.of(platform(description, "OS"));
            case "node.platform.arch" -> Optional.of(platform(description, "Architecture"));
            default -> Optional.empty();
        };
    }

    private boolean hasPrefix(String prefix) {
        return key.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private JsonNode label(JsonNode owner, String prefix) {
        JsonNode labels = owner.path("Labels");
        return labels.isNull() ? labels : labels.path(key.substring(prefix.length()));
    }

    /** Every real node reports its platform, so a missing one is not known yet. */
    private static JsonNode platform(JsonNode description, String field) {
        JsonNode value = description.path("Platform").path(field);
        return value.isMissingNode() ? NullNode.getInstance() : value;
    }

    @Override
    public String toString() {
        return key + (mustEqual ? "==" : "!=") + expected;
    }
}
