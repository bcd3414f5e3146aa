package io.skep.swarm.service.rollout;

import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Remembers the image of a service's last release that worked, for the advice after a failed rollout.
 *
 * <p>For example, v1 works, v2 fails, and the user then deploys v3, which fails too. The swarm keeps only the previous
 * spec, which is v2's. So the update to v3 stores v1's image in a service label. The label is removed by the first
 * update that follows a working release.
 */
public final class LastGoodImage {
    private static final String LABEL = "io.skep.last_good_image";

    /**
     * How long a task must run before an unfinished update counts as working. The swarm goes on reporting an update as
     * paused, even if its tasks started later.
     */
    private static final Duration PROVEN_AFTER = Duration.ofMinutes(1);

    private LastGoodImage() {}

    /** Returns the image to go back to after the service's rollout has failed, or empty if no release has worked. */
    static Optional<String> of(SwarmService service) {
        String image;
        if (service.labels().has(LABEL)) {
            image = service.labels().path(LABEL).asString("");
        } else if (service.updateState().startsWith("rollback")) {
            image = service.image();
        } else {
            image = service.previousImage();
        }
        return image.isEmpty() ? Optional.empty() : Optional.of(image);
    }

    /**
     * Sets or removes the label in the spec that is to replace the service's.
     *
     * @param tasks the tasks of the service's current spec
     */
    public static void carryOver(SwarmService service, List<SwarmTask> tasks, Instant now, ObjectNode next) {
        ObjectNode labels = next.withObjectProperty("Labels");
        if (hasFailed(service, tasks, now)) {
            labels.put(LABEL, of(service).orElse(""));
        } else {
            labels.remove(LABEL);
        }
    }

    /** Returns whether the service's current spec may be that of a failed release, which only its tasks can tell. */
    public static boolean isInDoubt(SwarmService service) {
        boolean isFirstRelease = service.updateState().isEmpty() && of(service).isEmpty();
        return !service.mode().isJob() && (service.hasUnfinishedUpdate() || isFirstRelease);
    }

    private static boolean hasFailed(SwarmService service, List<SwarmTask> tasks, Instant now) {
        Duration enough = service.hasUnfinishedUpdate() ? PROVEN_AFTER : RolloutMonitor.STABILITY_PERIOD;
        boolean isProven = tasks.stream()
                .filter(SwarmTask::runsAsDesired)
                .flatMap(task -> task.since().stream())
                .anyMatch(start -> !start.plus(enough).isAfter(now));
        boolean hasTrouble = service.hasUnfinishedUpdate() || tasks.stream().anyMatch(SwarmTask::hasFailed);
        return isInDoubt(service) && hasTrouble && !isProven;
    }
}
