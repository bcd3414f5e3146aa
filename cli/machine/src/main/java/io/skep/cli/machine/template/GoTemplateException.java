package io.skep.cli.machine.template;

import java.util.Objects;

/**
 * Thrown when a template cannot be parsed or does not match the data that it is rendered with. The message is meant for
 * the user.
 */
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
