package io.skep.cli.terminal;

import io.skep.plans.core.apply.ApplyResult;

/** The exit codes of skep. Scripts rely on the numbers, so they never change. */
public enum ExitCode {
    /** The command succeeded. */
    SUCCESS(0),
    /** The command failed, which includes an invalid command line or topology. Nothing was changed. */
    FAILED(1),
    /** {@code plan -detailed-exitcode} succeeded, and found changes or a host that does not answer. */
    CHANGES(2),
    /** {@code fmt -check} found unformatted files. Nothing was changed. */
    UNFORMATTED(3),
    /** Another run holds the state lock. Nothing was changed. */
    LOCKED(4),
    /** The saved plan no longer matches the infrastructure or the state, or it is inconsistent. Nothing was changed. */
    STALE_PLAN(5),
    /** Some steps failed, or changes were deferred. Completed work is saved in the state, and the next run resumes from there. */
    PARTIAL(6),
    /** Ctrl-C or SIGTERM stopped the run. Running steps were finished and saved in the state. */
    INTERRUPTED(7),
    /**
     * The run would violate a safety guarantee, such as manager quorum, or a preflight check failed. Nothing was
     * changed.
     */
    REFUSED(8),
    /** The swarm paused a service update or rollback because tasks failed. Other work is saved in the state. */
    UPDATE_PAUSED(9),
    /** A service update failed and the swarm rolled it back. Other work is saved in the state. */
    ROLLED_BACK(10),
    /** No node is eligible to run a service's tasks. Other work is saved in the state. */
    NO_NODE(11),
    /** A job did not complete. Other work is saved in the state. */
    JOB_FAILED(12),
    /** An internal error in skep, which should be reported as a bug. */
    BUG(70);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** Returns the exit code for an apply whose failed steps all report the given kind of failure. */
    public static ExitCode forFailureKind(String kind) {
        return switch (kind) {
            case "paused" -> UPDATE_PAUSED;
            case "rolled-back" -> ROLLED_BACK;
            case "no-node" -> NO_NODE;
            case "job-failed" -> JOB_FAILED;
            case "refused" -> REFUSED;
            default -> PARTIAL;
        };
    }

    /** Returns the process exit status. */
    public int number() {
        return number;
    }

    /** Returns the exit code of a run that has executed steps. */
    public static ExitCode of(ApplyResult result) {
        if (result.isComplete()) {
            return SUCCESS;
        }
        return result.interrupted()
                ? INTERRUPTED
                : result.commonConvergenceOutcome()
                        .map(ExitCode::forFailureKind)
                        .orElse(PARTIAL);
    }
}
