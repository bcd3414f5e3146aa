package io.skep.cli.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A program to run on this machine, either to completion or in the background. Its output goes to a file, so it never
 * blocks on a full pipe.
 */
record LocalCommand(Path directory, Map<String, String> environment, List<String> words) {

    /** The result of a finished program. {@code text} is its standard output and standard error, interleaved. */
    record Finished(int exit, String text) {}

    /** A running program, which appends to the file {@code output}. */
    record Running(Process process, Path output) {

        /** Waits up to twenty minutes for the program to exit. */
        Finished finished() throws InterruptedException {
            if (!process.waitFor(20, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new AssertionError("still running after twenty minutes:\n" + text());
            }
            return new Finished(process.exitValue(), text());
        }

        /** Returns everything printed so far. */
        String text() {
            try {
                return Files.readString(output, StandardCharsets.UTF_8);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    }

    LocalCommand(Path directory, String... words) {
        this(directory, Map.of(), List.of(words));
    }

    Running started() {
        try {
            Path output = Files.createTempFile("skep-acceptance", ".out");
            output.toFile().deleteOnExit();
            ProcessBuilder builder = new ProcessBuilder(words)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            return new Running(builder.start(), output);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    Finished run() throws InterruptedException {
        return started().finished();
    }
}
