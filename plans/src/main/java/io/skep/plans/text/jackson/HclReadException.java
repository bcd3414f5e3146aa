package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;

/** A file cannot be read as Jackson's tokens; told to the caller as Jackson's own exception by {@link HclParser}. */
final class HclReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient SourceRange place;

    HclReadException(String message, SourceRange place) {
        super(message, null, false, false);
        this.place = place;
    }

    SourceRange place() {
        return place;
    }
}
