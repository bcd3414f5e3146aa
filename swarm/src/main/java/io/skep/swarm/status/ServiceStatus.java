package io.skep.swarm.status;

import java.util.ArrayList;
import java.util.List;

/**
 * A service and its tasks at one moment.
 *
 * @param ours whether this state made it or took it up
 * @param mode {@code replicated global replicated-job global-job}
 * @param running tasks that run; of a job those that are complete
 * @param wanted tasks that are to
 * @param update how its last update ended or goes on, in the engine's word; empty for none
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

    /** Whether it is as it is to be. */
    public boolean whole() {
        return running >= wanted;
    }

    /** What is wrong with it, in sentences that name it; empty if it is healthy. */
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
