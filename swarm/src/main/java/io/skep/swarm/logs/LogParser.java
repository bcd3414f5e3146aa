package io.skep.swarm.logs;

import io.skep.swarm.engineapi.LineAssembler;
import io.skep.swarm.engineapi.MultiplexedStream;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes lines of a service's logs as engines send them with {@code timestamps} and {@code details}: each message is a moment, details such as
 * {@code com.docker.swarm.task.id=...}, and what was printed. A line that is too long for the engine comes in several messages, of which
 * only the last ends with a line feed: those of one task and output are put together. Used by one thread.
 */
final class LogParser implements MultiplexedStream.Hearing {

    private static final String TASK = "com.docker.swarm.task.id=";
    private static final char BLANK = ' ';

    private final Consumer<LogLine> lines;
    private final Map<String, LogLine> begun = new LinkedHashMap<>();
    private final LineAssembler terminal;
    private final boolean framed;

    /** @param terminal whether the tasks print to a terminal, so that nothing tells where a message ends but its line feed */
    LogParser(boolean terminal, Consumer<LogLine> lines) {
        this.framed = !terminal;
        this.lines = lines;
        this.terminal = new LineAssembler((channel, text) -> lines.accept(message(channel, text)));
    }

    @Override
    public void heard(Channel channel, byte[] bytes) {
        if (!framed) {
            terminal.heard(channel, bytes);
            return;
        }
        boolean whole = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
        byte[] printed = whole ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
        // A letter may be cut in two where a message ends: bytes are put together, and only then read as text.
        LogLine part = message(channel, new String(printed, StandardCharsets.ISO_8859_1));
        String place = part.task() + channel;
        LogLine line = Optional.ofNullable(begun.remove(place))
                .map(first -> new LogLine(first.at(), first.task(), channel, first.text() + part.text()))
                .orElse(part);
        if (whole || part.task().isEmpty()) {
            tell(line);
        } else {
            begun.put(place, line);
        }
    }

    /** Nothing more comes: what no line feed ended is told too. */
    void end() {
        terminal.end();
        begun.values().forEach(this::tell);
        begun.clear();
    }

    private void tell(LogLine line) {
        String text = new String(line.text().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        lines.accept(new LogLine(
                line.at(),
                line.task(),
                line.channel(),
                text.endsWith("\r") ? text.substring(0, text.length() - 1) : text));
    }

    private static LogLine message(Channel channel, String text) {
        int moment = text.indexOf(BLANK);
        int details = text.indexOf(BLANK, moment + 1);
        if (moment > 0 && details > 0) {
            Optional<Instant> at = moment(text.substring(0, moment));
            Optional<String> task = task(text.substring(moment + 1, details));
            if (at.isPresent() && task.isPresent()) {
                return new LogLine(at, task.get(), channel, text.substring(details + 1));
            }
        }
        return new LogLine(Optional.empty(), "", channel, text);
    }

    private static Optional<Instant> moment(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }

    private static Optional<String> task(String details) {
        return Arrays.stream(details.split(",", -1))
                .filter(each -> each.startsWith(TASK))
                .map(each -> each.substring(TASK.length()))
                .findFirst();
    }
}
