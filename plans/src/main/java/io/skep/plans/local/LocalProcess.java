package io.skep.plans.local;

import io.skep.plans.remote.CommandResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
 * @param words the program and its arguments
 * @param folder the working directory; empty for skep's own
 * @param input the standard input; empty for none
 * @param limit the time after which the program is terminated; the exit status is then 124, as with timeout(1)
 * @param out receives each line of standard output as it arrives
 * @param err receives each line of standard error as it arrives
 */
public record LocalProcess(
        List<String> words,
        Optional<Path> folder,
        Optional<byte[]> input,
        Duration limit,
        Consumer<String> out,
        Consumer<String> err) {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    public LocalProcess {
        words = List.copyOf(words);
    }

    /** Creates a process whose output is collected but not streamed. */
    public static LocalProcess quiet(List<String> words, Duration limit) {
        return new LocalProcess(words, Optional.empty(), Optional.empty(), limit, line -> {}, line -> {});
    }

    /** Returns a copy with the given standard input. */
    public LocalProcess fed(byte[] bytes) {
        return new LocalProcess(words, folder, Optional.of(bytes), limit, out, err);
    }

    /**
     * Runs the program and returns its exit status and output.
     *
     * @throws IOException if the program cannot be started, or succeeds without reading all of its input
     */
    public CommandResult run() throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(words);
        folder.ifPresent(path -> builder.directory(path.toFile()));
        Process process = builder.start();
        try {
            Reading printed = Reading.of(process.getInputStream(), out);
            Reading complained = Reading.of(process.getErrorStream(), err);
            Feeding fed = Feeding.of(process.getOutputStream(), input.orElse(new byte[0]));
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return new CommandResult(124, "", words.getFirst() + " timed out after " + limit.toSeconds() + " s");
            }
            int exit = process.exitValue();
            if (exit == 0 && !fed.whole()) {
                throw new IOException(words.getFirst() + " did not read all of its input");
            }
            return new CommandResult(exit, printed.text(), complained.text());
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private record Reading(Thread reader, Queue<String> gathered) {

        static Reading of(InputStream stream, Consumer<String> lines) {
            Queue<String> gathered = new ConcurrentLinkedQueue<>();
            return new Reading(Thread.startVirtualThread(() -> read(stream, gathered, lines)), gathered);
        }

        private static void read(InputStream stream, Queue<String> gathered, Consumer<String> lines) {
            try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    gathered.add(line + '\n');
                    lines.accept(line);
                }
            } catch (IOException ended) {
                // The pipe breaks when the program is terminated. Keep what it printed until then.
                return;
            }
        }

        /**
         * Returns the collected output. Waits only briefly for the pipe to close, because a background process may hold
         * it open.
         */
        String text() throws InterruptedException {
            reader.join(PATIENCE);
            return String.join("", gathered);
        }
    }

    private record Feeding(Thread writer, AtomicBoolean taken) {

        static Feeding of(OutputStream stream, byte[] input) {
            AtomicBoolean taken = new AtomicBoolean(input.length == 0);
            return new Feeding(Thread.startVirtualThread(() -> write(stream, input, taken)), taken);
        }

        private static void write(OutputStream stream, byte[] input, AtomicBoolean taken) {
            try (stream) {
                stream.write(input);
                taken.set(true);
            } catch (IOException closed) {
                // A failing program may exit without reading its input. Its exit status is more informative than this
                // exception.
                return;
            }
        }

        boolean whole() throws InterruptedException {
            writer.join(PATIENCE);
            return taken.get();
        }
    }
}
