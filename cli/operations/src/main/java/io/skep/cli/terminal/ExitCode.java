package io.skep.cli.terminal;

/** The exit codes of skep. Scripts rely on the numbers, so they never change. */
public enum ExitCode {
    /** The command succeeded. */
    SUCCESS(0, "success, or nothing to do"),
    /** The command failed, which includes an invalid command line or topology. Nothing was changed. */
    FAILED(1, "error; nothing was changed"),
    /** {@code plan -detailed-exitcode} succeeded and found changes. */
    CHANGES(2, "plan -detailed-exitcode: there are changes"),
    /** {@code fmt -check} found unformatted files. Nothing was changed. */
    UNFORMATTED(3, "fmt -check: some files are not formatted"),
    /** Another run holds the state lock. Nothing was changed. */
    LOCKED(4, "the state is locked by another run"),
    /** The saved plan no longer matches the infrastructure or the state, or it is inconsistent. Nothing was changed. */
    STALE_PLAN(5, "the saved plan is stale"),
    /** Some steps failed. Completed work is saved in the state, and the next run resumes from there. */
    PARTIAL(6, "some steps failed; completed work is saved in the state"),
    /** Ctrl-C or SIGTERM stopped the run. Running steps were finished and saved in the state. */
    INTERRUPTED(7, "interrupted; completed work is saved in the state"),
    /**
     * The run would violate a safety guarantee, such as manager quorum, or a preflight check failed. Nothing was
     * changed.
     */
    REFUSED(8, "refused by a safety check"),
    /** The swarm paused a service update or rollback because tasks failed. Other work is saved in the state. */
    UPDATE_PAUSED(9, "a service update was paused"),
    /** A service update failed and the swarm rolled it back. Other work is saved in the state. */
    ROLLED_BACK(10, "a service was rolled back"),
    /** No node is eligible to run a service's tasks. Other work is saved in the state. */
    NO_NODE(11, "no suitable node for a service's tasks"),
    /** A job did not complete. Other work is saved in the state. */
    JOB_FAILED(12, "a job failed"),
    /** An internal error in skep, which should be reported as a bug. */
    BUG(70, "internal error in skep");

    private final int number;
    private final String description;

    ExitCode(int number, String description) {
        this.number = number;
        this.description = description;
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

    /** Returns the short description that {@code skep --help} lists. */
    public String description() {
        return description;
    }
}
