package io.skep.cli.machine.template;

import java.util.Objects;

/** A template that cannot be read or does not fit the values it is shown with; the message is for people. */
public final class GoTemplateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    GoTemplateException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
