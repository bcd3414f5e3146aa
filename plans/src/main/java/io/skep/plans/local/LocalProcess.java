package io.skep.plans.local;

import io.skep.plans.log.DebugLog;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs a program on the local machine and waits for it to exit. Interrupting the caller terminates the program.
 * Background processes that the program leaves behind are not waited for, even if they hold its output open.
 *
 * @param args the program and its arguments
 * @param directory the working directory; empty for skep's own
 * @param input the standard input; empty for none
 * @param timeout how long the program may run; {@link TimeLimits} may extend it. A program that runs longer is
 *     terminated, and the exit status is 124, as with timeout(1).
 * @param onStdout receives each line of standard output as it arrives
 * @param onStderr receives each line of standard error as it arrives
 */
public record LocalProcess(
        List<String> args,
        Optional<Path> directory,
        Optional<byte[]> input,
        Duration timeout,
        Consumer<String> onStdout,
        Consumer<String> onStderr) {

    /** The exit status of a program that was terminated at its time limit. */
    public static final int TIMED_OUT = 124;

    private static final Duration PIPE_TIMEOUT = Duration.ofSeconds(2);

    public LocalProcess {
        args = List.copyOf(args);
    }

    /** Creates a process whose output is collected but not streamed. */
    public static LocalProcess quiet(List<String> args, Duration timeout) {
        return new LocalProcess(args, Optional.empty(), Optional.empty(), timeout, line -> {}, line -> {});
    }

    /** Returns a copy with the given standard input. */
    public LocalProcess withInput(byte[] bytes) {
        return new LocalProcess(args, directory, Optional.of(bytes), timeout, onStdout, onStderr);
    }

    /**
     * Runs the program and returns its exit status and output.
     *
     * @throws IOException if the program cannot be started, or succeeds without reading all of its input
     */
    public CommandResult run() throws IOException, InterruptedException {
        return run(new ProcessBuilder(args));
    }

    /** Like {@link #run()}, with the given environment instead of skep's own. */
    public CommandResult runWith(Map<String, String> environment) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(args);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return run(builder);
    }

    private CommandResult run(ProcessBuilder builder) throws IOException, InterruptedException {
        // Log only the program and its first argument. The other arguments of a user's program may hold secrets.
        String request = String.join(" ", args.subList(0, Math.min(2, args.size())));
        try (DebugLog.Call call = DebugLog.start("exec", "localhost", request)) {
            CommandResult result = runProcess(builder);
            call.ended("exit " + result.exitCode());
            return result;
        }
    }

    private CommandResult runProcess(ProcessBuilder builder) throws IOException, InterruptedException {
        Inspection.refuse("start a process");
        directory.ifPresent(path -> builder.directory(path.toFile()));
        Process process = builder.start();
        try {
            OutputReader stdout = OutputReader.start(process.getInputStream(), onStdout);
            OutputReader stderr = OutputReader.start(process.getErrorStream(), onStderr);
            InputWriter stdin = InputWriter.start(process.getOutputStream(), input.orElse(new byte[0]));
            if (!process.waitFor(TimeLimits.scale(timeout).toMillis(), TimeUnit.MILLISECONDS)) {
                return new CommandResult(
                        TIMED_OUT,
                        "",
                        args.getFirst() + " did not finish " + TimeLimits.within(timeout)
                                + Wording.lastOutput(String.join("", stderr.collected())));
            }
            int exitCode = process.exitValue();
            if (exitCode == 0 && !stdin.isFullyWritten()) {
                throw new IOException(args.getFirst() + " did not read all of its input");
            }
            return new CommandResult(exitCode, stdout.text(), stderr.text());
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private record OutputReader(Thread reader, Queue<String> collected) {

        static OutputReader start(InputStream stream, Consumer<String> onLine) {
            Queue<String> collected = new ConcurrentLinkedQueue<>();
            return new OutputReader(Thread.startVirtualThread(() -> read(stream, collected, onLine)), collected);
        }

        private static void read(InputStream stream, Queue<String> collected, Consumer<String> onLine) {
            try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    collected.add(line + '\n');
                    onLine.accept(line);
                }
            } catch (IOException e) {
                // The pipe breaks when the program is terminated. Keep what it printed until then.
                return;
            }
        }

        /**
         * Returns the collected output. Waits only briefly for the pipe to close, because a background process may hold
         * it open.
         */
        String text() throws InterruptedException {
            reader.join(PIPE_TIMEOUT);
            return String.join("", collected);
        }
    }

    private record InputWriter(Thread writer, AtomicBoolean written) {

        static InputWriter start(OutputStream stream, byte[] input) {
            AtomicBoolean written = new AtomicBoolean(input.length == 0);
            return new InputWriter(Thread.startVirtualThread(() -> write(stream, input, written)), written);
        }

        private static void write(OutputStream stream, byte[] input, AtomicBoolean written) {
            try (stream) {
                stream.write(input);
                written.set(true);
            } catch (IOException e) {
                // A failing program may exit without reading its input. Its exit status is more informative than this
                // exception.
                return;
            }
        }

        boolean isFullyWritten() throws InterruptedException {
            writer.join(PIPE_TIMEOUT);
            return written.get();
        }
    }
}
