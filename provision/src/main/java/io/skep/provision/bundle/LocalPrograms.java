package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the local programs that download the parts of a bundle.
 *
 * @param program runs a command
 * @param told receives progress messages
 */
public record LocalPrograms(Program program, Consumer<String> told) {

    /** The timeout is long because large images are slow to pull and save. */
    private static final Duration LIMIT = Duration.ofHours(2);

    /** Runs a command to completion. */
    @FunctionalInterface
    public interface Program {
        /**
         * Returns the command's result.
         *
         * @throws IOException if the command cannot be started
         */
        CommandResult run(List<String> words) throws IOException, InterruptedException;
    }

    /** Returns an instance that starts real processes. */
    public static LocalPrograms real(Consumer<String> told) {
        return new LocalPrograms(words -> LocalProcess.quiet(words, LIMIT).run(), told);
    }

    /**
     * Runs a command and returns its trimmed standard output.
     *
     * @throws UserError if the command fails
     */
    String printed(List<String> words) throws InterruptedException {
        CommandResult output = output(words);
        if (!output.ok()) {
            throw new UserError("\"" + String.join(" ", words) + "\" exited with status " + output.exit() + ": " + output.err().strip());
        }
        return output.out().strip();
    }

    /** Runs a command and returns its result, even if the exit status is not zero. */
    CommandResult output(List<String> words) throws InterruptedException {
        try {
            return program.run(words);
        } catch (IOException missing) {
            throw new UserError(
                    "Creating a bundle requires " + words.getFirst() + ", which could not be started: " + missing.getMessage(),
                    missing);
        }
    }
}
