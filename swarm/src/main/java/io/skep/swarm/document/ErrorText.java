package io.skep.swarm.document;

/** What an exception says, for people. */
public final class ErrorText {

    private ErrorText() {}

    /** The message, or the exception's kind where it has none. */
    public static String of(Throwable error) {
        String message = error.getMessage();
        return message == null ? error.getClass().getSimpleName() : message;
    }
}
