package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.swarm.service.RebalanceOperation;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the changes that a rebalance would make, as text or as JSON. */
public record RebalanceView(RebalanceOperation rebalancing) {

    /** Returns the text, without a trailing newline. */
    public String text() {
        StringBuilder text = new StringBuilder();
        rebalancing
                .remarks()
                .forEach(remark -> text.append("Note: ").append(remark).append(".\n"));
        if (rebalancing.uneven().isEmpty()) {
            return text.append("No changes. Tasks are evenly distributed across the eligible nodes.")
                    .toString();
        }
        text.append("Services with unevenly distributed tasks:\n\n");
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
        return text.append("\nskep will restart their tasks, one service at a time. Nothing else will change.")
                .toString();
    }

    /** Returns the changes as one JSON object. */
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
