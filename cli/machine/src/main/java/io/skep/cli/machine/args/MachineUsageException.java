package io.skep.cli.machine.args;

import java.io.Serial;

/** Thrown when a flag is unknown or has a missing or invalid value. The message names the flag. */
public final class MachineUsageException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    MachineUsageException(String message) {
        super(message);
    }
}
