package io.skep.plans.core.apply;

import io.skep.plans.apply.ApplyContext;

/**
 * The context in which preflight checks run. A check may fetch what the steps will need, such as package lists and
 * downloads, because some failures cannot be detected otherwise. It must not change anything that the plan manages.
 */
public interface PreflightContext extends ApplyContext {

    /** Returns the maximum number of hosts to check at once. With 1, checks run in order on the calling thread. */
    @Override
    int parallelism();

    /** Masks every sensitive value that {@link #resolve} has revealed. */
    String redact(String text);
}
