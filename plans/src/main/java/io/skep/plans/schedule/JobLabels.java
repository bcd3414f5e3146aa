package io.skep.plans.schedule;

/**
 * The labels and constraints with which a scheduled job is stored in the swarm. Both skep and the managers' timers
 * change them.
 *
 * <p>Swarm runs a job whenever its service is updated, so a job must be unable to start tasks between its scheduled
 * runs. During that time, a replicated job is set to zero completions, and a global job has the constraint
 * {@link #IDLE}.
 */
public final class JobLabels {

    public static final String SCHEDULE = "io.skep.schedule";
    public static final String TIME_ZONE = SCHEDULE + ".time_zone";

    /** The completions that a run needs. With 0, the job is suspended. */
    public static final String REPLICAS = SCHEDULE + ".replicas";

    /** The scheduled time of the latest run, in seconds since the epoch, or 0. */
    public static final String STARTED = SCHEDULE + ".started";

    /**
     * The result of the latest run that has ended: its scheduled time, followed either by {@code complete}, or by
     * {@code failed} and the reason. Empty if no run has ended.
     */
    public static final String RESULT = SCHEDULE + ".result";

    /** A constraint that no node meets. */
    public static final String IDLE = "node.id==skep-schedule";

    /** A constraint that every node meets. It replaces {@link #IDLE} during a run. */
    public static final String RUNNING = "node.id!=skep-schedule";

    private JobLabels() {}
}
