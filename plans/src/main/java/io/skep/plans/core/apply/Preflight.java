package io.skep.plans.core.apply;

import io.skep.plans.core.plan.Plan;

/**
 * Checks the hosts and the swarm that a plan is about to change, before its first step. Called once per apply, on the
 * apply's thread, while the state is locked and after the plan is known not to be stale. Nothing has been written or
 * changed at that point.
 */
@FunctionalInterface
public interface Preflight {

    /** Performs no checks. */
    Preflight NONE = (_, _) -> {};

    /**
     * Throws {@link io.skep.plans.failure.PreflightFailure} if the plan is certain to fail; lesser problems are
     * reported as warnings. Must not wait long for an unresponsive host, and must send no requests if the plan touches
     * nothing that it checks.
     *
     * @param context provides the results of the refresh that has just finished
     */
    void check(Plan plan, PreflightContext context) throws InterruptedException;
}
