package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.Await;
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
public record LocalCommand(Path directory, Map<String, String> environment, List<String> args) {

    /** The result of a finished program. {@code text} is its standard output and standard error, interleaved. */
    public record Result(int exitCode, String text) {}

    /** A running program, which appends to the file {@code output}. */
    public record RunningProcess(List<String> args, Process process, Path output) {

        /** Waits up to twenty minutes for the program to exit. */
        public Result await() throws InterruptedException {
            return await(Duration.ofMinutes(20));
        }

        public Result await(Duration limit) throws InterruptedException {
            return await(limit, limit);
        }

        private Result await(Duration remaining, Duration limit) throws InterruptedException {
            if (!process.waitFor(remaining)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", args) + " is still running after " + limit.toMinutes()
                        + " minutes:\n" + text());
            }
            return new Result(process.exitValue(), text());
        }

        /** Like {@link #await(Duration)}, and copies the output to standard output as it comes. */
        public Result follow(Duration limit) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + limit.toNanos();
            try (InputStream printed = Files.newInputStream(output)) {
                boolean ended = false;
                while (!ended) {
                    ended = process.waitFor(Duration.ofSeconds(2)) || System.nanoTime() - deadline > 0;
                    printed.transferTo(System.out);
                    System.out.flush();
                }
            }
            return await(Duration.ZERO, limit);
        }

        /** Waits until the program has printed a text. Fails if it ends first. */
        public void awaitOutput(String expected) throws InterruptedException {
            Await.that(String.join(" ", args) + " prints " + expected)
                    .within(Duration.ofMinutes(20))
                    .eagerly()
                    .until(this::text, text -> text.contains(expected) || !process.isAlive());
            assertThat(text()).as("the output of %s", args).contains(expected);
        }

        /** Returns everything printed so far. */
        public String text() {
            try {
                return Files.readString(output, StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public LocalCommand(Path directory, String... args) {
        this(directory, Map.of(), List.of(args));
    }

    public RunningProcess start() {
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
            return new RunningProcess(args, builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Result run() throws InterruptedException {
        return start().await();
    }
}
