package io.skep.plans.core.runtime;

/** Describes an exception for the user. */
public final class FailureMessage {

    private FailureMessage() {}

    /** Returns the exception's message, or its class name if it has none. */
    public static String of(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
    }
}
