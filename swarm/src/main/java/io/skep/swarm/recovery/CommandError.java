package io.skep.swarm.recovery;

import io.skep.plans.remote.CommandResult;

/** Summarizes the output of a failed command for an error message. */
final class CommandError {
    private static final int LENGTH = 200;

    private CommandError() {}

    /** Returns the end of the command's standard error, or else of its standard output, or else its exit code. */
    static String by(CommandResult output) {
        String text = (output.err().isBlank() ? output.out() : output.err()).strip();
        if (text.isEmpty()) {
            return "no output (exit code " + output.exit() + ")";
        }
        return text.substring(Math.max(0, text.length() - LENGTH));
    }
}
