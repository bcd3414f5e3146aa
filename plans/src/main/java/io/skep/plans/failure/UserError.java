package io.skep.plans.failure;

/**
 * An error that only the user can fix, such as an invalid argument, a missing file or a rejected operation. The message
 * says what failed and why, and ends with the command to run next if that is known.
 */
public class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UserError(String message) {
        super(message);
    }

    public UserError(String message, Throwable cause) {
        super(message, cause);
    }
}
