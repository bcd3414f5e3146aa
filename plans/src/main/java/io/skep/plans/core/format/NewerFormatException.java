package io.skep.plans.core.format;

import io.skep.plans.failure.UserError;

/** Thrown if a newer version of skep wrote a file. The file is not damaged and must not be replaced. */
public final class NewerFormatException extends UserError {
    private static final long serialVersionUID = 1L;

    public NewerFormatException(String message) {
        super(message);
    }
}
