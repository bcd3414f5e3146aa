package io.skep.swarm.logs;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Kinds;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the message that a manager sends when it cannot get the logs of all tasks, replacing node IDs with host
 * names.
 */
final class MissingLines {

    private static final Pattern INCOMPLETE = Pattern.compile("incomplete log stream.* reasons: (.*)");
    private static final Pattern NODE = Pattern.compile("node (\\S+)");

    private MissingLines() {}

    /** Returns the rewritten message. Any other message is returned unchanged. */
    static String explain(String message, ReadContext context) {
        Matcher incomplete = INCOMPLETE.matcher(message);
        if (!incomplete.find()) {
            return message;
        }
        String reason = NODE.matcher(incomplete.group(1))
                .replaceAll(node -> Matcher.quoteReplacement(describeNode(node.group(1), context)));
        return "some log lines are missing: " + reason + ". For details, run: skep status";
    }

    private static String describeNode(String id, ReadContext context) {
        return context.findByOutput(Kinds.NODE, "node_id", id).stream()
                .findFirst()
                .map(node -> "host " + node.label())
                .orElse("node " + id);
    }
}
