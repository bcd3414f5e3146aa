package io.skep.plans.failure;

/**
 * What a plan is about to work on is not fit for it, so that it was refused before anything was changed. The message says on which hosts, why, and
 * what to do.
 */
public class PreflightFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PreflightFailure(String message) {
        super(message);
    }
}
