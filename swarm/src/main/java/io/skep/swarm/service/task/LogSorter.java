package io.skep.swarm.service.task;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sorts log lines by time, and keeps lines of equal time in their order. Logs may not fit in memory, so it moves sorted
 * runs to temporary files. Those lose their names when they are opened, so that a kill leaves no log behind. Not
 * thread-safe.
 */
final class LogSorter implements AutoCloseable {
    private static final long MAX_BYTES = 32 << 20;
    private static final int BYTES_PER_ENTRY = 200;

    private final long maxBytes;
    private final List<LogEntry> entries = new ArrayList<>();
    private final List<FileChannel> files = new ArrayList<>();
    private long bytes;

    /** Most logs need no file, and so no mapper, which is slow to start. */
    private static final class Format {
        static final JsonMapper JSON = JsonMapper.builder()
                .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .build();
    }

    private record Head(LogEntry entry, int run, Iterator<LogEntry> rest) {}

    LogSorter() {
        this(MAX_BYTES);
    }

    LogSorter(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void add(LogEntry entry) {
        entries.add(entry);
        bytes += BYTES_PER_ENTRY + entry.text().length();
        if (bytes > maxBytes) {
            spill();
        }
    }

    /** Passes on the lines and forgets them. Returns whether there were any. */
    boolean drainTo(Consumer<LogEntry> consumer) {
        List<Iterator<LogEntry>> runs = new ArrayList<>();
        files.forEach(
                file -> runs.add(Format.JSON.readerFor(LogEntry.class).readValues(Channels.newInputStream(file))));
        runs.add(takeSorted().iterator());
        PriorityQueue<Head> heads = new PriorityQueue<>(
                Comparator.comparing((Head head) -> head.entry().at()).thenComparingInt(Head::run));
        for (int run = 0; run < runs.size(); run++) {
            advance(heads, run, runs.get(run));
        }
        boolean any = !heads.isEmpty();
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            consumer.accept(head.entry());
            advance(heads, head.run(), head.rest());
        }
        close();
        return any;
    }

    private static void advance(PriorityQueue<Head> heads, int run, Iterator<LogEntry> rest) {
        if (rest.hasNext()) {
            heads.add(new Head(rest.next(), run, rest));
        }
    }

    private List<LogEntry> takeSorted() {
        List<LogEntry> sorted =
                entries.stream().sorted(Comparator.comparing(LogEntry::at)).toList();
        entries.clear();
        bytes = 0;
        return sorted;
    }

    private void spill() {
        try {
            FileChannel file = FileChannel.open(Files.createTempFile("skep-logs", ""), READ, WRITE, DELETE_ON_CLOSE);
            files.add(file);
            try (SequenceWriter writer = Format.JSON.writer().writeValues(Channels.newOutputStream(file))) {
                writer.writeAll(takeSorted());
            }
            file.position(0);
        } catch (IOException | JacksonException e) {
            throw noRoom(e);
        }
    }

    @Override
    public void close() {
        try {
            for (FileChannel file : files) {
                file.close();
            }
            files.clear();
        } catch (IOException e) {
            throw noRoom(e);
        }
    }

    private static UserError noRoom(Exception cause) {
        return new UserError(
                "The logs cannot be sorted in " + System.getProperty("java.io.tmpdir") + ": " + cause.getMessage()
                        + ". Make room there, or ask for fewer lines with -since or -tail.",
                cause);
    }
}
