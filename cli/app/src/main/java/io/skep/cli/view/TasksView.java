package io.skep.cli.view;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.Table;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.swarm.task.TaskInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Renders tasks as a table.
 *
 * @param now the time against which task ages are measured
 */
public record TasksView(Instant now) {

    /** Returns the table, without a trailing newline. */
    public String render(List<TaskInfo> tasks) {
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
                    withoutDigest(task.image()),
                    TextSanitizer.lastLine(task.error()));
        }
        return table.render().stripTrailing();
    }

    private String formatAge(Instant time) {
        Duration age = Duration.between(time, now);
        return DurationFormat.elapsed(age.isNegative() ? Duration.ZERO : age);
    }

    private static String withoutDigest(String image) {
        int digestIndex = image.indexOf("@sha256:");
        return digestIndex < 0 ? image : image.substring(0, digestIndex);
    }
}
