package io.skep.plans.failure;

/** A saved plan no longer fits the state or the world; it is refused before anything is changed. */
public class StalePlanException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StalePlanException(String message) {
        super(message);
    }
}
