package io.skep.swarm.service.placement;

import io.skep.plans.hcl.net.Cidr;
import io.skep.swarm.engineapi.NodeView;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A placement constraint such as {@code node.role==worker}, evaluated the way the swarm's scheduler does. Has no side
 * effects.
 *
 * <p>No node satisfies a key that the swarm does not know, with either operator.
 * Source: {@code NodeMatches} in SwarmKit's manager/constraint/constraint.go.
 *
 * @param mustEqual true for the operator {@code ==}, false for {@code !=}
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

    /**
     * Returns whether the node satisfies the constraint or may do so. In a planned node, a JSON null stands for a value
     * that is known only after the apply, and such a value may match.
     */
    public boolean mayMatch(NodeView node) {
        return node.valueOf(key)
                .filter(value -> value.isNull() || matches(value.asString("")))
                .isPresent();
    }

    /** Returns whether the node is known to satisfy the constraint. */
    public boolean mustMatch(NodeView node) {
        return mayMatch(node) && node.valueOf(key).filter(JsonNode::isNull).isEmpty();
    }

    /** Returns whether a change of a node may make it break the constraint. */
    public boolean mayBreak(NodeView before, NodeView after) {
        return !after.valueOf(key).equals(before.valueOf(key)) && !mustMatch(after);
    }

    /** Returns whether the constraint is about something that the topology sets on a node: its role or a label. */
    public boolean isAboutNodeSpec() {
        return key.equalsIgnoreCase("node.role") || key.toLowerCase(Locale.ROOT).startsWith("node.labels.");
    }

    public boolean isAboutHostname() {
        return key.equalsIgnoreCase("node.hostname");
    }

    /** Returns the node's value for the key, or an empty string if it has none. */
    String nodeValue(NodeView node) {
        return node.valueOf(key).map(value -> value.asString("")).orElse("");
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

    @Override
    public String toString() {
        return key + (mustEqual ? "==" : "!=") + expected;
    }
}
