package io.skep.cli.machine.args;

import java.io.Serial;

/** Words that a command does not understand; the message names the word. */
public final class MachineUsageException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    MachineUsageException(String message) {
        super(message);
    }
}
