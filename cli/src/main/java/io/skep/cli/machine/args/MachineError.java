package io.skep.cli.machine.args;

import java.io.Serial;
import java.util.Objects;

/** What ends a command of {@code docker-machine}: the message for people, and the number the shell gets. */
public final class MachineError extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The exit code of everything that went wrong but checks before a machine is made. */
    public static final int FAILED = 1;

    /** The exit code of a check before a machine is made. */
    public static final int NOT_CREATED = 3;

    private final int code;

    private MachineError(String message, int code) {
        super(message);
        this.code = code;
    }

    /** Something went wrong. */
    public static MachineError failed(String message) {
        return new MachineError(message, FAILED);
    }

    /** A check before a machine is made did not pass; nothing was made. */
    public static MachineError notCreated(String message) {
        return new MachineError(message, NOT_CREATED);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /** What the shell gets. */
    public int code() {
        return code;
    }
}
