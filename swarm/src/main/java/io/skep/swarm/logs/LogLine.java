package io.skep.swarm.logs;

import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import java.time.Instant;
import java.util.Optional;

/**
 * A line that a task printed, or a message from the engine about the log stream.
 *
 * @param timestamp the time the line was printed, or empty if it has no timestamp
 * @param taskId the task ID, or an empty string for a message from the engine
 */
record LogLine(Optional<Instant> timestamp, String taskId, Channel channel, String text) {}
