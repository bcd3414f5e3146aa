package io.skep.swarm.service.task;

import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.LineAssembler;
import io.skep.swarm.engineapi.MultiplexedStream;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.engineapi.document.SwarmService;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Parses service logs that were requested with {@code timestamps} and {@code details}. Each message consists of a
 * timestamp, details such as {@code com.docker.swarm.task.id=...}, and the printed text. The engine splits a long line
 * into several messages, and only the last ends with a line feed. The parser joins them per task and channel. Not
 * thread-safe.
 */
final class LogParser implements MultiplexedStream.FrameListener {

    private static final String TASK_ID_PREFIX = "com.docker.swarm.task.id=";
    private static final char SPACE = ' ';

    private final Consumer<LogLine> lineConsumer;
    private final Map<String, LogLine> partialLines = new LinkedHashMap<>();
    private final LineAssembler ttyAssembler;
    private final boolean framed;

    /**
     * Creates a parser.
     *
     * @param tty whether the tasks print to a TTY, in which case only a line feed marks the end of a message
     */
    LogParser(boolean tty, Consumer<LogLine> lineConsumer) {
        this.framed = !tty;
        this.lineConsumer = lineConsumer;
        this.ttyAssembler = new LineAssembler((channel, text) -> lineConsumer.accept(parseMessage(channel, text)));
    }

    /** Returns the request for a service's logs in the form that this class parses. */
    static ApiPath path(SwarmService service) {
        return ApiPath.to("/services", service.id(), "logs")
                .with("stdout", "1")
                .with("stderr", "1")
                .with("details", "1")
                .with("timestamps", "1");
    }

    @Override
    public void onFrame(Channel channel, byte[] bytes) {
        if (!framed) {
            ttyAssembler.onFrame(channel, bytes);
            return;
        }
        boolean complete = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
        byte[] content = complete ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
        // A multibyte character may be split between messages, so the bytes are joined before they are decoded as
        // UTF-8.
        LogLine part = parseMessage(channel, new String(content, StandardCharsets.ISO_8859_1));
        String streamKey = part.taskId() + channel;
        LogLine line = Optional.ofNullable(partialLines.remove(streamKey))
                .map(first -> new LogLine(first.timestamp(), first.taskId(), channel, first.text() + part.text()))
                .orElse(part);
        if (complete || part.taskId().isEmpty()) {
            emit(line);
        } else {
            partialLines.put(streamKey, line);
        }
    }

    /** Emits any final lines that lack a line feed. Call this when the stream has ended. */
    void finish() {
        ttyAssembler.finish();
        partialLines.values().forEach(this::emit);
        partialLines.clear();
    }

    private void emit(LogLine line) {
        String text = new String(line.text().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        lineConsumer.accept(new LogLine(
                line.timestamp(),
                line.taskId(),
                line.channel(),
                text.endsWith("\r") ? text.substring(0, text.length() - 1) : text));
    }

    private static LogLine parseMessage(Channel channel, String text) {
        int timestampEnd = text.indexOf(SPACE);
        int detailsEnd = text.indexOf(SPACE, timestampEnd + 1);
        if (timestampEnd > 0 && detailsEnd > 0) {
            Optional<Instant> timestamp = parseTimestamp(text.substring(0, timestampEnd));
            Optional<String> taskId = parseTaskId(text.substring(timestampEnd + 1, detailsEnd));
            if (timestamp.isPresent() && taskId.isPresent()) {
                return new LogLine(timestamp, taskId.get(), channel, text.substring(detailsEnd + 1));
            }
        }
        return new LogLine(Optional.empty(), "", channel, text);
    }

    private static Optional<Instant> parseTimestamp(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> parseTaskId(String details) {
        return Arrays.stream(details.split(",", -1))
                .filter(detail -> detail.startsWith(TASK_ID_PREFIX))
                .map(detail -> detail.substring(TASK_ID_PREFIX.length()))
                .findFirst();
    }

    /**
     * A line that a task printed, or a message from the engine about the log stream.
     *
     * @param timestamp the time the line was printed, or empty if it has no timestamp
     * @param taskId the task ID, or an empty string for a message from the engine
     */
    record LogLine(Optional<Instant> timestamp, String taskId, Channel channel, String text) {}
}
