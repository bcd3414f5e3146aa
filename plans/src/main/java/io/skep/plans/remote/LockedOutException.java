package io.skep.plans.remote;

import java.util.stream.Stream;

/** A machine runs, but refuses or drops connections to its SSH port. It is silent, but not lost. */
public final class LockedOutException extends NoAnswerException {
    private static final long serialVersionUID = 1L;

    /** The likely causes, and what to do about them. */
    public static final String ADVICE =
            "The machine runs, but keeps SSH connections out. Make no connection to it for a"
                    + " minute, which lifts a limit such as `ufw limit`, and try again. If that does not help, use its console to"
                    + " check that sshd runs, and that no firewall or fail2ban blocks your address.";

    public LockedOutException(NoAnswerException failure) {
        super(String.valueOf(failure.getMessage()), failure);
    }

    /** Returns whether a failure is of this kind or was caused by one, as it is behind a jump host that keeps skep out. */
    public static boolean explains(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .anyMatch(LockedOutException.class::isInstance);
    }
}
