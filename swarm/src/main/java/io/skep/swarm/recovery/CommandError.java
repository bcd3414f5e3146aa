package io.skep.swarm.recovery;

import io.skep.plans.remote.CommandResult;

/** What a command that failed said, for people. */
final class CommandError {
    private static final int LENGTH = 200;

    private CommandError() {}

    /** The end of its error text, or its exit status where it said nothing. */
    static String by(CommandResult output) {
        String text = (output.err().isBlank() ? output.out() : output.err()).strip();
        if (text.isEmpty()) {
            return "nothing (exit " + output.exit() + ")";
        }
        return text.substring(Math.max(0, text.length() - LENGTH));
    }
}
