package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.resource.Address;
import io.skep.swarm.task.TaskInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON document of {@code skep ps -json}. {@code format_version} increases with every incompatible change.
 */
public final class TasksJson {
    private static final String FORMAT_VERSION = "1.0";

    private TasksJson() {}

    /** Returns the document for the given tasks. */
    public static Map<String, @Nullable Object> of(List<TaskInfo> tasks) {
        return JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .with("tasks", tasks.stream().map(TasksJson::taskJson).toList())
                .map();
    }

    private static Map<String, @Nullable Object> taskJson(TaskInfo task) {
        return JsonWriter.object()
                .with("id", task.id())
                .with("name", task.name())
                .with("service", task.service())
                .withIf(task.slot() > 0, "slot", task.slot())
                .with("node", task.node())
                .with("host", task.host().map(Address::toString).orElse(null))
                .with("state", task.state())
                .with("desired_state", task.desiredState())
                .with("since", task.since().map(Instant::toString).orElse(null))
                .with("error", task.error())
                .with("image", task.image())
                .with("container", task.containerId())
                .map();
    }
}
