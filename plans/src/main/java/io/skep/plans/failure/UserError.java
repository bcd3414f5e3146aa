package io.skep.plans.failure;

import java.util.List;

/**
 * An error that only the user can fix, such as an invalid argument, a missing file or a rejected operation. The message
 * says what failed and why.
 */
public class UserError extends AdvisedException {
    private static final long serialVersionUID = 1L;

    public UserError(String message) {
        super(message, null, List.of());
    }

    public UserError(String message, NextStep... nextSteps) {
        super(message, null, List.of(nextSteps));
    }

    public UserError(String message, List<NextStep> nextSteps) {
        super(message, null, nextSteps);
    }

    public UserError(String message, Throwable cause, NextStep... nextSteps) {
        super(message, cause, List.of(nextSteps));
    }
}
