package io.skep.swarm.fake;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Stores the log output of a fake swarm's tasks and streams it in the format of the Engine API. Guarded by the lock of
 * the {@link FakeSwarm}.
 */
final class FakeLogs {

    private static final Instant FIRST_TIMESTAMP = Instant.parse("2026-01-01T00:00:00.000000001Z");

    private final FakeStore store;
    private final List<LogEntry> entries = new ArrayList<>();
    private int disconnectAfter = -1;

    /** A log message: either a line including its line feed, or part of a long line. */
    private record LogEntry(String task, int channel, Instant timestamp, String text) {}

    FakeLogs(FakeStore store) {
        this.store = store;
    }

    /** Appends a message to a task's log, with a timestamp one second after that of the previous message. */
    void append(String task, int channel, String text) {
        entries.add(new LogEntry(task, channel, FIRST_TIMESTAMP.plusSeconds(entries.size()), text));
    }

    /**
     * Makes the next reader's connection break partway through a message, after the given number of complete messages.
     */
    void breakAfter(int messages) {
        disconnectAfter = messages;
    }

    FakeResponse handle(JsonNode service, Map<String, String> query) {
        String id = FakeStore.idOf(service);
        boolean tty = service.at("/Spec/TaskTemplate/ContainerSpec/TTY").asBoolean(false);
        StringBuilder body = new StringBuilder();
        int sent = 0;
        for (LogEntry entry : selectEntries(id, query)) {
            String text = toByteString(entry.timestamp() + " com.docker.swarm.node.id=n,com.docker.swarm.service.id="
                    + id + ",com.docker.swarm.task.id=" + entry.task() + " " + entry.text());
            String frame = tty ? text : frame(entry.channel(), text);
            if (sent == disconnectAfter) {
                disconnectAfter = -1;
                body.append(frame, 0, frame.length() - 3);
                return new FakeResponse(200, body.toString(), StandardCharsets.ISO_8859_1, true);
            }
            body.append(frame);
            sent++;
        }
        return new FakeResponse(200, body.toString(), StandardCharsets.ISO_8859_1, false);
    }

    private List<LogEntry> selectEntries(String service, Map<String, String> query) {
        List<LogEntry> selected = new ArrayList<>(entries.stream()
                .filter(entry -> store.find("tasks", entry.task())
                        .filter(task -> task.path("ServiceID").asString("").equals(service))
                        .isPresent())
                .toList());
        String since = query.getOrDefault("since", "");
        if (!since.isEmpty()) {
            String[] parts = since.split("\\.", 2);
            Instant start = Instant.ofEpochSecond(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            selected.removeIf(entry -> entry.timestamp().isBefore(start));
        }
        String tail = query.getOrDefault("tail", "all");
        return tail.equals("all")
                ? List.copyOf(selected)
                : selected.stream()
                        .filter(entry -> selected.stream()
                                        .filter(other -> other.task().equals(entry.task())
                                                && other.timestamp().isAfter(entry.timestamp()))
                                        .count()
                                < Integer.parseInt(tail))
                        .toList();
    }

    /** Returns a stream frame. The payload and the result hold one byte per character. */
    static String frame(int channel, String payload) {
        int size = payload.length();
        StringBuilder frame = new StringBuilder().append((char) channel).append("\0\0\0");
        for (int shift = 24; shift >= 0; shift -= 8) {
            frame.append((char) ((size >>> shift) & 0xff));
        }
        return frame + payload;
    }

    /** Returns the UTF-8 encoding of the text as a string with one byte per character. */
    static String toByteString(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
