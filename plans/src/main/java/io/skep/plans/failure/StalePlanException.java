package io.skep.plans.failure;

import java.util.List;

/** Thrown when a plan no longer matches the state or the infrastructure, before anything is changed. */
public class StalePlanException extends AdvisedException {
    private static final long serialVersionUID = 1L;

    public StalePlanException(String message, NextStep... nextSteps) {
        super(message, null, List.of(nextSteps));
    }
}
