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
 * @param runner runs a command
 * @param progress receives progress messages
 */
public record LocalPrograms(CommandRunner runner, Consumer<String> progress) {

    /** The timeout is long because large images are slow to pull and save. */
    private static final Duration TIMEOUT = Duration.ofHours(2);

    /** Runs a command to completion. */
    @FunctionalInterface
    public interface CommandRunner {
        /**
         * Returns the command's result.
         *
         * @throws IOException if the command cannot be started
         */
        CommandResult run(List<String> args) throws IOException, InterruptedException;
    }

    /** Returns an instance that starts real processes. */
    public static LocalPrograms system(Consumer<String> progress) {
        return new LocalPrograms(args -> LocalProcess.quiet(args, TIMEOUT).run(), progress);
    }

    /**
     * Runs a command and returns its trimmed standard output.
     *
     * @throws UserError if the command fails
     */
    String runOrThrow(List<String> args) throws InterruptedException {
        CommandResult result = run(args);
        if (!result.isSuccess()) {
            throw new UserError("\"" + String.join(" ", args) + "\" exited with status " + result.exitCode() + ": "
                    + result.stderr().strip());
        }
        return result.stdout().strip();
    }

    /** Runs a command and returns its result, even if the exit status is not zero. */
    CommandResult run(List<String> args) throws InterruptedException {
        try {
            return runner.run(args);
        } catch (IOException e) {
            throw new UserError(
                    "Creating a bundle requires " + args.getFirst() + ", which could not be started: " + e.getMessage(),
                    e);
        }
    }
}
