package io.skep.swarm.service.task;

import java.time.Instant;

/**
 * A line that a task printed.
 *
 * @param task the task's name, or its ID if the managers no longer know it
 * @param host the name of the task's host, or an empty string if it is not known
 */
public record LogEntry(String taskId, String task, String host, Instant at, boolean stderr, String text) {

    /** Returns a name such as {@code web.2@delta}. */
    public String source() {
        return host.isEmpty() ? task : task + "@" + host;
    }
}
