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

    private final Path directory;
    private long position;

    private PluginOutput(Path directory) {
        this.directory = directory;
    }

    static PluginOutput create() throws IOException {
        PluginOutput output = new PluginOutput(Files.createTempDirectory("skep-plugin"));
        Files.createFile(output.stdoutFile());
        return output;
    }

    /**
     * Returns the file for standard output, which holds the plugin's listen address followed by messages for the user.
     */
    Path stdoutFile() {
        return directory.resolve("out");
    }

    /** Returns the file for standard error, which holds debug output. */
    Path stderrFile() {
        return directory.resolve("log");
    }

    /** Returns the complete lines written to standard output since the last call. */
    synchronized List<String> readNewLines() throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(stdoutFile().toFile(), "r")) {
            content.seek(position);
            byte[] buffer = new byte[(int) Math.min(content.length() - position, 1 << 16)];
            content.readFully(buffer);
            int end = buffer.length;
            while (end > 0 && buffer[end - 1] != '\n') {
                end--;
            }
            position += end;
            return new String(buffer, 0, end, StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** Returns the last non-blank line of standard error, or an empty string. */
    String lastErrorLine() throws IOException {
        try (Stream<String> lines = Files.lines(stderrFile(), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> !line.isBlank())
                    .reduce((before, last) -> last)
                    .orElse("");
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(stdoutFile());
        Files.deleteIfExists(stderrFile());
        Files.deleteIfExists(directory);
    }
}
