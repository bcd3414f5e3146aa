package io.skep.cli.view;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.task.TaskInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Renders tasks as a table or as JSON.
 *
 * @param now the time against which task ages are measured
 */
public record TasksView(Instant now) {

    /** Returns the table, without a trailing newline. */
    public String text(List<TaskInfo> tasks) {
        if (tasks.isEmpty()) {
            return "No matching tasks found.";
        }
        Table table = new Table("TASK", "HOST", "STATE", "SINCE", "DESIRED", "IMAGE", "ERROR");
        for (TaskInfo task : tasks) {
            table.addRow(
                    task.name(),
                    task.hostName(),
                    task.state(),
                    task.since().map(this::formatAge).orElse(""),
                    task.desiredState(),
                    new ImageName(task.image()).withoutDigest().brief(),
                    TextSanitizer.lastLine(task.error()));
        }
        return table.render().stripTrailing();
    }

    private String formatAge(Instant time) {
        Duration age = Duration.between(time, now);
        return DurationFormat.elapsed(age.isNegative() ? Duration.ZERO : age);
    }

    /** Returns the JSON document. Its {@code format_version} increases with every incompatible change. */
    public String json(List<TaskInfo> tasks) {
        return JsonWriter.toJson(
                JsonWriter.object().with("format_version", "1.0").withEach("tasks", tasks, TasksView::taskJson));
    }

    private static JsonWriter.Fields taskJson(TaskInfo task) {
        return JsonWriter.object()
                .with("id", task.id())
                .with("name", task.name())
                .with("service", task.service())
                .withIf(task.slot() > 0, "slot", task.slot())
                .with("node", task.node())
                .with("host", task.host())
                .with("state", task.state())
                .with("desired_state", task.desiredState())
                .with("since", task.since())
                .with("error", task.error())
                .with("image", task.image())
                .with("container", task.containerId());
    }
}
