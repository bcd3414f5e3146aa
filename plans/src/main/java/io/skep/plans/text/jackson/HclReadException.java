package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;

/**
 * Thrown internally when a file cannot be converted to Jackson tokens. {@link HclParser} rethrows it as Jackson's own
 * exception.
 */
final class HclReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient SourceRange range;

    HclReadException(String message, SourceRange range) {
        super(message, null, false, false);
        this.range = range;
    }

    SourceRange range() {
        return range;
    }
}
