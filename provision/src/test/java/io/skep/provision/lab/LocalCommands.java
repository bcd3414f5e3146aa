package io.skep.provision.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs local commands to completion in tests. */
public final class LocalCommands {

    private LocalCommands() {}

    /** Runs a command and returns its output. Throws if the command fails. */
    public static String run(String... args) {
        return run(List.of(args));
    }

    /** Runs a command and returns its output. Throws if the command fails. */
    public static String run(List<String> args) {
        try {
            Process process = new ProcessBuilder(args).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", args) + " failed: " + output);
            }
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
