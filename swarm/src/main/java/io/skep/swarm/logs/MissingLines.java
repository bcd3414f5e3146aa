package io.skep.swarm.logs;

import io.skep.plans.apply.ReadContext;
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
    static String explained(String remark, ReadContext window) {
        Matcher incomplete = INCOMPLETE.matcher(remark);
        if (!incomplete.find()) {
            return remark;
        }
        String why = NODE.matcher(incomplete.group(1))
                .replaceAll(node -> Matcher.quoteReplacement(name(node.group(1), window)));
        return "some log lines are missing: " + why + ". For details, run: skep status";
    }

    private static String name(String id, ReadContext window) {
        return window.having("node", "node_id", id).stream()
                .findFirst()
                .map(node -> "host " + node.label())
                .orElse("node " + id);
    }
}
