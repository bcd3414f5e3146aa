package io.skep.swarm.service.rollout;

/** The result of evaluating a snapshot of a rollout. */
sealed interface RolloutStatus {

    /** The service runs as desired and is stable. */
    record Converged() implements RolloutStatus {}

    /** The rollout is still in progress. */
    record InProgress() implements RolloutStatus {}

    /**
     * The rollout cannot succeed.
     *
     * @param reason an explanation that quotes the tasks' errors
     * @param outcome an identifier for the kind of failure: {@code paused}, {@code rolled-back}, {@code no-node}, {@code
     *     job-failed} or, in all other cases, {@code not-converged}
     */
    record Failed(String reason, String outcome) implements RolloutStatus {}
}
