package io.skep.plans.failure;

/** Thrown when a plan no longer matches the state or the infrastructure, before anything is changed. */
public class StalePlanException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StalePlanException(String message) {
        super(message);
    }
}
