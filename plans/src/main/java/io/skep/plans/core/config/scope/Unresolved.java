package io.skep.plans.core.config.scope;

/**
 * Ends the evaluation of whatever needs a value that the plan does not know, or not yet. Unlike an error of an expression, {@code try}
 * does not catch it.
 */
public final class Unresolved extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unresolved() {
        super(null, null, false, false);
    }
}
