package io.skep.cli.machine.args;

import java.io.Serial;
import java.util.Objects;

/** An error that ends a {@code docker-machine} command. Carries the message for the user and the exit code. */
public final class MachineError extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The exit code of every failure except a failed pre-create check. */
    public static final int FAILED = 1;

    /** The exit code of a failed pre-create check. */
    public static final int PRE_CREATE_CHECK_FAILED = 3;

    private final int exitCode;

    private MachineError(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Returns an error with the exit code {@link #FAILED}. */
    public static MachineError failed(String message) {
        return new MachineError(message, FAILED);
    }

    /** Returns the error for a failed pre-create check, which means that nothing was created. */
    public static MachineError preCreateCheckFailed(String message) {
        return new MachineError(message, PRE_CREATE_CHECK_FAILED);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /** Returns the exit code of the process. */
    public int exitCode() {
        return exitCode;
    }
}
