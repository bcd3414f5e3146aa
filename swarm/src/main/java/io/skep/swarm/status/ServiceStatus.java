package io.skep.swarm.status;

import java.util.ArrayList;
import java.util.List;

/**
 * The status of a service and its tasks at one moment.
 *
 * @param ours whether this state manages the service
 * @param mode one of {@code replicated global replicated-job global-job}
 * @param running the number of running tasks or, for a job, of completed tasks
 * @param wanted the desired number of tasks
 * @param update the engine's state for the current or last update, or an empty string if there is none
 */
public record ServiceStatus(
        String name,
        boolean ours,
        String mode,
        long running,
        long wanted,
        String update,
        String image,
        TaskFailures failures) {

    /** Returns whether the service has at least the desired number of tasks. */
    public boolean whole() {
        return running >= wanted;
    }

    /** Returns one message per problem, each naming the service. The list is empty if the service is healthy. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (!whole()) {
            problems.add("Service " + name + ": " + running + "/" + wanted + " tasks");
        }
        if (failures.count() > 0) {
            problems.add("Service " + name
                    + (failures.count() == 1
                            ? " had a task fail recently"
                            : " keeps failing: " + failures.count() + " tasks failed")
                    + " (" + failures.lastError() + ")");
        }
        if (update.endsWith("paused")) {
            problems.add("Service " + name + " has an update that is "
                    + update.replace("rollback_paused", "paused while rolling back"));
        }
        return problems;
    }
}
