package io.skep.plans.core.apply;

import io.skep.plans.core.plan.Plan;

/**
 * Looks over what a plan is about to work on, before its first step. Asked once in an apply, by its thread, while the lock is held and the plan is
 * known not to be stale; nothing has been written or changed by then.
 */
@FunctionalInterface
public interface Preflight {

    /** Asks nothing of anything. */
    Preflight NONE = (_, _) -> {};

    /**
     * Fails with {@link io.skep.plans.failure.PreflightFailure} if the plan is certain to fail; lesser problems are reported as warnings. Must not wait long for a host
     * that does not answer, and must ask nothing where the plan touches nothing it could judge.
     *
     * @param context with the results of the refresh that has just ended
     */
    void over(Plan plan, PreflightContext context) throws InterruptedException;
}
