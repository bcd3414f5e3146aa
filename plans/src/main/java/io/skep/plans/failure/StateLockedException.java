package io.skep.plans.failure;

/** Thrown when another process holds the state lock. The message names the user, machine, start time and operation. */
public class StateLockedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StateLockedException(String message) {
        super(message);
    }
}
