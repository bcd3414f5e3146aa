package io.skep.plans.failure;

/**
 * Thrown when a preflight check rejects a plan, before anything is changed. The message says which hosts failed, why,
 * and what to do.
 */
public class PreflightFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PreflightFailure(String message) {
        super(message);
    }
}
