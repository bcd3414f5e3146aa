package io.skep.drivers.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a plugin says, in a temporary folder. Files, not pipes: a plugin that outlives a killed skep must not end on the next word it says, so that
 * the next run can ask it what it made.
 */
final class PluginOutput {

    private final Path folder;
    private long read;

    private PluginOutput(Path folder) {
        this.folder = folder;
    }

    static PluginOutput nothing() throws IOException {
        PluginOutput said = new PluginOutput(Files.createTempDirectory("skep-plugin"));
        Files.createFile(said.toPeople());
        return said;
    }

    /** Its standard output: where it listens, then words for people. */
    Path toPeople() {
        return folder.resolve("out");
    }

    /** Its error output: words for who looks for a fault. */
    Path toDevelopers() {
        return folder.resolve("log");
    }

    /** The whole lines for people that came since the last call. */
    synchronized List<String> next() throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(toPeople().toFile(), "r")) {
            content.seek(read);
            byte[] more = new byte[(int) Math.min(content.length() - read, 1 << 16)];
            content.readFully(more);
            int end = more.length;
            while (end > 0 && more[end - 1] != '\n') {
                end--;
            }
            read += end;
            return new String(more, 0, end, StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** The last line for developers; empty where there is none. */
    String lastWords() throws IOException {
        try (Stream<String> lines = Files.lines(toDevelopers(), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> !line.isBlank())
                    .reduce((before, last) -> last)
                    .orElse("");
        }
    }

    void forget() throws IOException {
        Files.deleteIfExists(toPeople());
        Files.deleteIfExists(toDevelopers());
        Files.deleteIfExists(folder);
    }
}
