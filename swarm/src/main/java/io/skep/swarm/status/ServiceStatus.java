package io.skep.swarm.status;

import java.util.ArrayList;
import java.util.List;

/**
 * The status of a service and its tasks at one moment.
 *
 * @param managed whether this state manages the service
 * @param mode one of {@code replicated global replicated-job global-job}
 * @param running the number of running tasks or, for a job, of completed tasks
 * @param desired the desired number of tasks
 * @param updateState the engine's state for the current or last update, or an empty string if there is none
 */
public record ServiceStatus(
        String name,
        boolean managed,
        String mode,
        long running,
        long desired,
        String updateState,
        String image,
        TaskFailures failures) {

    /** Returns whether the service has at least the desired number of tasks. */
    public boolean hasAllTasks() {
        return running >= desired;
    }

    /** Returns one message per problem, each naming the service. The list is empty if the service is healthy. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (!hasAllTasks()) {
            problems.add("Service " + name + ": " + running + "/" + desired + " tasks");
        }
        if (failures.count() > 0) {
            problems.add("Service " + name
                    + (failures.count() == 1
                            ? " had a task fail recently"
                            : " keeps failing: " + failures.count() + " tasks failed")
                    + " (" + failures.lastError() + ")");
        }
        if (updateState.endsWith("paused")) {
            problems.add("Service " + name + " has an update that is "
                    + updateState.replace("rollback_paused", "paused while rolling back"));
        }
        return problems;
    }
}
