package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.swarm.service.RebalanceOperation;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a rebalance would do, for people and for programs. */
public record RebalanceView(RebalanceOperation rebalancing) {

    /** For people; without a line feed at its end. */
    public String text() {
        StringBuilder text = new StringBuilder();
        rebalancing
                .remarks()
                .forEach(remark -> text.append("Note: ").append(remark).append(".\n"));
        if (rebalancing.uneven().isEmpty()) {
            return text.append("The tasks are evenly spread over the nodes that take them. There is nothing to do.")
                    .toString();
        }
        text.append("Services whose tasks are unevenly spread:\n\n");
        for (RebalanceOperation.Uneven each : rebalancing.uneven()) {
            text.append("  ~ ")
                    .append(each.address())
                    .append(" (")
                    .append(each.how())
                    .append("): ");
            text.append(each.tasks().entrySet().stream()
                            .map(node -> node.getKey() + " has " + node.getValue())
                            .collect(Collectors.joining(", ")))
                    .append('\n');
        }
        return text.append("\nTheir tasks are started anew, one service after the other. Nothing else is changed.")
                .toString();
    }

    /** For programs: one object. */
    public Map<String, @Nullable Object> json() {
        return JsonWriter.object()
                .with("type", "rebalance")
                .with(
                        "services",
                        rebalancing.uneven().stream()
                                .map(each -> JsonWriter.object()
                                        .with("address", each.address().toString())
                                        .with("update", each.how())
                                        .with("tasks", each.tasks())
                                        .map())
                                .toList())
                .with("remarks", rebalancing.remarks())
                .map();
    }
}
