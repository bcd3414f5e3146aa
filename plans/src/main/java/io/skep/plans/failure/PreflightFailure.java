package io.skep.plans.failure;

import java.util.List;

/**
 * Thrown when a preflight check rejects a plan, before anything is changed. The message says which hosts failed, and
 * why.
 */
public class PreflightFailure extends AdvisedException {
    private static final long serialVersionUID = 1L;

    public PreflightFailure(String message, NextStep... nextSteps) {
        super(message, null, List.of(nextSteps));
    }

    public PreflightFailure(String message, List<NextStep> nextSteps) {
        this(message, nextSteps.toArray(NextStep[]::new));
    }
}
