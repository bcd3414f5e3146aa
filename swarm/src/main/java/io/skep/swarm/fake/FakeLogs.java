package io.skep.swarm.fake;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** What the tasks of a fake swarm printed, and how engines send it. Guarded by the swarm. */
final class FakeLogs {

    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00.000000001Z");

    private final FakeStore store;
    private final List<Printed> printed = new ArrayList<>();
    private int cutAfter = -1;

    /** A message: a line with its line feed, or a part of a long one. */
    private record Printed(String task, int channel, Instant at, String text) {}

    FakeLogs(FakeStore store) {
        this.store = store;
    }

    /** A task prints, a second after what was printed before. */
    void prints(String task, int channel, String text) {
        printed.add(new Printed(task, channel, FIRST.plusSeconds(printed.size()), text));
    }

    /** The connection of the next reader breaks in the middle of the message after so many. */
    void breakAfter(int messages) {
        cutAfter = messages;
    }

    FakeResponse answer(JsonNode service, Map<String, String> query) {
        String id = FakeStore.idOf(service);
        boolean terminal = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("TTY")
                .asBoolean(false);
        StringBuilder body = new StringBuilder();
        int sent = 0;
        for (Printed each : wanted(id, query)) {
            String text = bytes(each.at() + " com.docker.swarm.node.id=n,com.docker.swarm.service.id=" + id
                    + ",com.docker.swarm.task.id=" + each.task() + " " + each.text());
            String frame = terminal ? text : frame(each.channel(), text);
            if (sent == cutAfter) {
                cutAfter = -1;
                body.append(frame, 0, frame.length() - 3);
                return new FakeResponse(200, body.toString(), StandardCharsets.ISO_8859_1, true);
            }
            body.append(frame);
            sent++;
        }
        return new FakeResponse(200, body.toString(), StandardCharsets.ISO_8859_1, false);
    }

    private List<Printed> wanted(String service, Map<String, String> query) {
        List<Printed> wanted = new ArrayList<>(printed.stream()
                .filter(each -> store.find("tasks", each.task())
                        .filter(task -> task.path("ServiceID").asString("").equals(service))
                        .isPresent())
                .toList());
        String since = query.getOrDefault("since", "");
        if (!since.isEmpty()) {
            String[] parts = since.split("\\.", 2);
            Instant start = Instant.ofEpochSecond(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            wanted.removeIf(each -> each.at().isBefore(start));
        }
        String tail = query.getOrDefault("tail", "all");
        return tail.equals("all")
                ? List.copyOf(wanted)
                : wanted.stream()
                        .filter(each -> wanted.stream()
                                        .filter(other -> other.task().equals(each.task())
                                                && other.at().isAfter(each.at()))
                                        .count()
                                < Integer.parseInt(tail))
                        .toList();
    }

    /** A frame, a byte a letter. */
    static String frame(int channel, String bytes) {
        int size = bytes.length();
        StringBuilder frame = new StringBuilder().append((char) channel).append("\0\0\0");
        for (int shift = 24; shift >= 0; shift -= 8) {
            frame.append((char) ((size >>> shift) & 0xff));
        }
        return frame + bytes;
    }

    /** Text as its bytes in UTF-8, a byte a letter. */
    static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
