package io.skep.swarm.logs;

import io.skep.plans.apply.ReadContext;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a manager says when it cannot get the logs of all tasks, with the names of hosts in place of the ids of nodes. */
final class MissingLines {

    private static final Pattern INCOMPLETE = Pattern.compile("incomplete log stream.* reasons: (.*)");
    private static final Pattern NODE = Pattern.compile("node (\\S+)");

    private MissingLines() {}

    /** Any other remark stays as it is. */
    static String explained(String remark, ReadContext window) {
        Matcher incomplete = INCOMPLETE.matcher(remark);
        if (!incomplete.find()) {
            return remark;
        }
        String why = NODE.matcher(incomplete.group(1))
                .replaceAll(node -> Matcher.quoteReplacement(name(node.group(1), window)));
        return "lines are missing: " + why + ". To see more, type: skep status";
    }

    private static String name(String id, ReadContext window) {
        return window.having("node", "node_id", id).stream()
                .findFirst()
                .map(node -> "host " + node.label())
                .orElse("node " + id);
    }
}
