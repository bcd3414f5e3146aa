package io.skep.swarm.engineapi.document;

/** Extracts a user-facing message from an exception. */
public final class ErrorText {

    private ErrorText() {}

    /** Returns the exception's message, or its simple class name if it has no message. */
    public static String of(Throwable error) {
        String message = error.getMessage();
        return message == null ? error.getClass().getSimpleName() : message;
    }
}
