package io.skep.plans.remote;

/**
 * A machine did not answer an attempt to connect: the attempt timed out, was refused, had no route or was dropped. A
 * machine that rejects the login or shows another host key has answered.
 */
public sealed class NoAnswerException extends RemoteException permits LockedOutException {
    private static final long serialVersionUID = 1L;

    public NoAnswerException(String message) {
        super(message, /* retryable= */ true);
    }

    public NoAnswerException(String message, Throwable cause) {
        super(message, /* retryable= */ true, cause);
    }

    /** Returns whether a failure is of this kind or was caused by one, as it is behind a jump host that is down. */
    public static boolean isCauseOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoAnswerException) {
                return true;
            }
        }
        return false;
    }
}
