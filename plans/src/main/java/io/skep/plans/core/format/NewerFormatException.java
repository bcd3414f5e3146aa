package io.skep.plans.core.format;

import io.skep.plans.failure.UserError;

/** Something was written by a newer skep: it is not damaged, and nothing may be put in its place. */
public final class NewerFormatException extends UserError {
    private static final long serialVersionUID = 1L;

    public NewerFormatException(String message) {
        super(message);
    }
}
