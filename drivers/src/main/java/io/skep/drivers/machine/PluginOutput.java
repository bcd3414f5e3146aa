package io.skep.drivers.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The output of a plugin process, in a temporary directory. It goes to files rather than pipes, so that a plugin that
 * outlives a killed skep does not die on its next write. The next run can then ask it what it created.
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

    /**
     * Returns the file for standard output, which holds the plugin's listen address followed by messages for the user.
     */
    Path toPeople() {
        return folder.resolve("out");
    }

    /** Returns the file for standard error, which holds debug output. */
    Path toDevelopers() {
        return folder.resolve("log");
    }

    /** Returns the complete lines written to standard output since the last call. */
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

    /** Returns the last non-blank line of standard error, or an empty string. */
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
