package io.skep.swarm.logs;

import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import java.time.Instant;
import java.util.Optional;

/**
 * A line that a task printed, or that the engine has to say of the logs themselves.
 *
 * @param at when it was printed; empty where nobody says
 * @param task the id of the task; empty for what the engine says
 */
record LogLine(Optional<Instant> at, String task, Channel channel, String text) {}
