package io.skep.plans.failure;

import java.util.List;

/** Thrown when another process holds the state lock. The message names the user, machine, start time and operation. */
public class StateLockedException extends AdvisedException {
    private static final long serialVersionUID = 1L;

    public StateLockedException(String message, NextStep... nextSteps) {
        super(message, null, List.of(nextSteps));
    }
}
