package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;

/**
 * Thrown internally when a file cannot be converted to Jackson tokens. {@link HclParser} rethrows it as Jackson's own
 * exception.
 */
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
