package io.skep.swarm.status;

/**
 * The status of a service and its tasks at one moment.
 *
 * @param managed whether this state manages the service
 * @param mode one of {@code replicated global replicated-job global-job}
 * @param running the number of running tasks or, for a job, of completed tasks
 * @param desired the desired number of tasks
 * @param updateState the engine's state for the current or last update, or an empty string if there is none
 * @param startError why a task cannot start, such as {@code no suitable node (...)}, or an empty string
 */
public record ServiceStatus(
        String name,
        boolean managed,
        String mode,
        long running,
        long desired,
        String updateState,
        String image,
        TaskFailures failures,
        String startError) {

    /** Returns whether the service has at least the desired number of tasks. */
    public boolean hasAllTasks() {
        return running >= desired;
    }
}
