package io.skep.swarm.recovery;

import io.skep.plans.remote.CommandResult;

/** Summarizes the output of a failed command for an error message. */
final class CommandError {
    private static final int MAX_LENGTH = 200;

    private CommandError() {}

    /** Returns the end of the command's standard error, or else of its standard output, or else its exit code. */
    static String summarize(CommandResult result) {
        String text = (result.stderr().isBlank() ? result.stdout() : result.stderr()).strip();
        if (text.isEmpty()) {
            return "no output (exit code " + result.exitCode() + ")";
        }
        return text.substring(Math.max(0, text.length() - MAX_LENGTH));
    }
}
