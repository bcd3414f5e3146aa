package io.skep.cli.machine.commandline;

import java.io.Serial;

/** Words that a command does not understand; the message names the word. */
public final class WrongUsage extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    WrongUsage(String message) {
        super(message);
    }
}
