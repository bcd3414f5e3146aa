package io.skep.cli.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A program to run on this machine, either to completion or in the background. Its output goes to a file, so it never
 * blocks on a full pipe.
 */
record LocalCommand(Path directory, Map<String, String> environment, List<String> args) {

    /** The result of a finished program. {@code text} is its standard output and standard error, interleaved. */
    record Result(int exitCode, String text) {}

    /** A running program, which appends to the file {@code output}. */
    record RunningProcess(Process process, Path output) {

        /** Waits up to twenty minutes for the program to exit. */
        Result await() throws InterruptedException {
            return await(Duration.ofMinutes(20));
        }

        Result await(Duration limit) throws InterruptedException {
            if (!process.waitFor(limit)) {
                process.destroyForcibly();
                throw new AssertionError("still running after " + limit.toMinutes() + " minutes:\n" + text());
            }
            return new Result(process.exitValue(), text());
        }

        /** Like {@link #await(Duration)}, and copies the output to standard output as it comes. */
        Result follow(Duration limit) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + limit.toNanos();
            try (InputStream printed = Files.newInputStream(output)) {
                boolean ended = false;
                while (!ended) {
                    ended = process.waitFor(Duration.ofSeconds(2)) || System.nanoTime() - deadline > 0;
                    printed.transferTo(System.out);
                    System.out.flush();
                }
            }
            if (process.isAlive()) {
                process.destroyForcibly();
                throw new AssertionError("still running after " + limit.toMinutes() + " minutes:\n" + text());
            }
            return await();
        }

        /** Returns everything printed so far. */
        String text() {
            try {
                return Files.readString(output, StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    LocalCommand(Path directory, String... args) {
        this(directory, Map.of(), List.of(args));
    }

    RunningProcess start() {
        try {
            Path output = Files.createTempFile("skep-acceptance", ".out");
            output.toFile().deleteOnExit();
            ProcessBuilder builder = new ProcessBuilder(args)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            return new RunningProcess(builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Result run() throws InterruptedException {
        return start().await();
    }
}
