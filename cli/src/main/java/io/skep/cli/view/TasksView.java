package io.skep.cli.view;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.Table;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.swarm.task.TaskInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Tasks as a table for people; {@code now} is what it measures from. */
public record TasksView(Instant now) {

    /** The table, without a line feed at its end. */
    public String text(List<TaskInfo> tasks) {
        if (tasks.isEmpty()) {
            return "There are no such tasks.";
        }
        Table columns = new Table("TASK", "HOST", "STATE", "SINCE", "WANTED", "IMAGE", "ERROR");
        for (TaskInfo task : tasks) {
            columns.row(
                    task.name(),
                    task.where(),
                    task.state(),
                    task.since().map(this::ago).orElse(""),
                    task.desired(),
                    withoutDigest(task.image()),
                    TextSanitizer.line(task.error()));
        }
        return columns.text().stripTrailing();
    }

    private String ago(Instant moment) {
        Duration length = Duration.between(moment, now);
        return DurationFormat.soFar(length.isNegative() ? Duration.ZERO : length);
    }

    private static String withoutDigest(String image) {
        int digest = image.indexOf("@sha256:");
        return digest < 0 ? image : image.substring(0, digest);
    }
}
