package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.resource.Address;
import io.skep.swarm.task.TaskInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tasks as one JSON document ({@code ps -json}); {@code format_version} grows with every incompatible change. */
public final class TasksJson {
    private static final String FORMAT = "1.0";

    private TasksJson() {}

    /** The document. */
    public static Map<String, @Nullable Object> of(List<TaskInfo> tasks) {
        return JsonWriter.object()
                .with("format_version", FORMAT)
                .with("tasks", tasks.stream().map(TasksJson::task).toList())
                .map();
    }

    private static Map<String, @Nullable Object> task(TaskInfo task) {
        return JsonWriter.object()
                .with("id", task.id())
                .with("name", task.name())
                .with("service", task.service())
                .withIf(task.slot() > 0, "slot", task.slot())
                .with("node", task.node())
                .with("host", task.host().map(Address::toString).orElse(null))
                .with("state", task.state())
                .with("desired_state", task.desired())
                .with("since", task.since().map(Instant::toString).orElse(null))
                .with("error", task.error())
                .with("image", task.image())
                .with("container", task.container())
                .map();
    }
}
