package io.skep.cli.terminal;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.Inspection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Makes the terminal of standard input pass on every key, Ctrl-C too. Its settings are restored on close, or when a
 * signal ends the JVM.
 */
public final class RawMode implements AutoCloseable {
    private final String savedSettings;
    private boolean restored;

    private RawMode(String savedSettings) {
        this.savedSettings = savedSettings;
    }

    public static RawMode enter() {
        RawMode mode = new RawMode(stty("-g"));
        Runtime.getRuntime().addShutdownHook(new Thread(mode::close, "restore the terminal"));
        mode.apply();
        return mode;
    }

    /** Sets raw mode unless this is closed. Call it again after the process was stopped, because the shell has undone it. */
    public synchronized void apply() {
        if (!restored) {
            stty("raw", "-echo", "-iexten");
        }
    }

    @Override
    public synchronized void close() {
        if (!restored) {
            restored = true;
            stty(savedSettings);
        }
    }

    private static String stty(String... arguments) {
        Inspection.refuse("run stty");
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList())
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true);
        try {
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            // Unlike waitFor, this also completes in a thread that was interrupted.
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(output);
            }
            return output;
        } catch (IOException e) {
            throw new UserError(
                    "Cannot change the terminal's mode: " + e.getMessage()
                            + ". Run `stty sane`, or use -stdin instead of -tty.",
                    e);
        }
    }
}
