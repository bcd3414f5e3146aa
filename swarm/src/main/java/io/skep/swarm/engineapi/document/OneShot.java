package io.skep.swarm.engineapi.document;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The labels of a service that may be a command that runs once, such as a seed. A Compose file often does not say.
 *
 * <p>No restart condition suits both a seed and a server. Under {@code any} the seed repeats. Under {@code on-failure}
 * a server that exits with 0 on SIGTERM can stay down once the engine has stopped it.
 *
 * <p>So the service gets the condition of what it more likely is, and apply watches its first run. If that succeeds,
 * the service is scaled to zero until its next update.
 */
public final class OneShot {
    /** Marks a candidate. It is part of the service's spec, so it lacks the prefix of the labels that plans leave out. */
    public static final String CANDIDATE_LABEL = "skep.may-run-once";

    /** The value of that label for a candidate that is more likely a command than a server. */
    public static final String LIKELY = "likely";

    /** How long a candidate's first task must run to count as a server. */
    public static final Duration WATCH_PERIOD = Duration.ofSeconds(30);

    /** A task that ends after a longer time is more likely a server that a reboot has stopped. */
    private static final Duration MAX_RUN = Duration.ofHours(1);

    /** Says how the run ended, while the service is scaled to zero. */
    private static final String RESULT_LABEL = OwnerLabels.PREFIX + "ran_once";

    private static final String COMPLETE = "complete";

    private OneShot() {}

    public static boolean isCandidate(SwarmService service) {
        return service.labels().has(CANDIDATE_LABEL) && service.replicas().equals(Optional.of(1L));
    }

    /** Returns whether a candidate may succeed after apply has stopped watching it, and then stays ended. */
    public static boolean mayEndLater(SwarmService service) {
        boolean isLikely = service.labels().path(CANDIDATE_LABEL).asString("").equals(LIKELY);
        return isCandidate(service)
                && (isLikely || service.template().restartCondition().equals("none"));
    }

    /** Returns whether a candidate has not been updated since it was created, or since it was scaled up for another run. */
    public static boolean isInFirstRun(SwarmService service) {
        JsonNode previous = service.json().path("PreviousSpec");
        return isCandidate(service)
                && (previous.isEmpty() || previous.path("Labels").has(RESULT_LABEL));
    }

    /** Returns whether the service has no replica only because its one task has succeeded. */
    public static boolean hasCompleted(SwarmService service) {
        return service.labels().path(RESULT_LABEL).asString("").equals(COMPLETE)
                && service.replicas().equals(Optional.of(0L));
    }

    /** Returns whether the service is a command that has succeeded, and that an update would repeat. */
    public static boolean hasEnded(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        if (service.mode().isJob() || service.template().restartCondition().equals("any")) {
            return hasCompleted(service);
        }
        List<SwarmTask> tasks = SwarmTask.upToDate(manager, service.id());
        return hasCompleted(service)
                || (tasks.stream().allMatch(SwarmTask::hasEnded)
                        && tasks.stream().anyMatch(SwarmTask::isComplete));
    }

    /** Returns whether a task looks like a command that has succeeded. */
    public static boolean hasSucceeded(SwarmTask task) {
        return task.isComplete() && task.lifetime().compareTo(MAX_RUN) <= 0;
    }

    /** Scales a spec to zero, in a way that a plan does not undo. */
    public static ObjectNode markComplete(ObjectNode spec) {
        return scaleToZero(spec, COMPLETE);
    }

    /** Scales a spec to zero until the next apply. */
    public static ObjectNode markFailed(ObjectNode spec) {
        return scaleToZero(spec, "failed");
    }

    private static ObjectNode scaleToZero(ObjectNode spec, String result) {
        spec.withObjectProperty("Labels").put(RESULT_LABEL, result);
        spec.withObject("/Mode/Replicated").put("Replicas", 0);
        return spec;
    }

    /** Gives a spec that was scaled to zero its replica back. */
    public static void restoreReplica(ObjectNode spec) {
        if (spec.path("Labels").has(RESULT_LABEL)) {
            spec.withObjectProperty("Labels").remove(RESULT_LABEL);
            spec.withObject("/Mode/Replicated").put("Replicas", 1);
        }
    }
}
