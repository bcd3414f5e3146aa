package io.skep.plans.core.runtime;

/** The cause of a failure in words, for people. */
public final class FailureMessage {

    private FailureMessage() {}

    /** The message, or the kind of failure where it has none. */
    public static String of(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }
}
