package io.skep.swarm.service.rollout;

import io.skep.plans.failure.NextStep;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says what a service runs after its rollout has failed, and how to get its last good release back.
 *
 * @param desired the spec that failed, as planned, so that it still marks what is sensitive
 * @param running the tasks that run and are meant to, whatever their spec
 */
record ReleaseAdvice(SwarmService service, ServiceSpec desired, List<SwarmTask> running, long desiredCount) {

    NextStep toStep() {
        return NextStep.manual(serving() + " " + wayBack());
    }

    private String serving() {
        if (running.isEmpty()) {
            return "Service " + service.name() + " is down: " + share(0) + " running.";
        }
        SortedMap<String, Integer> tasksByImage = new TreeMap<>();
        running.forEach(task -> tasksByImage.merge(task.template().image(), 1, Integer::sum));
        List<String> counts = new ArrayList<>();
        tasksByImage.forEach((image, count) -> counts.add(shown(image) + " with " + share(count)));
        String verb = isRolledBack() ? " was rolled back, and serves " : " serves ";
        return "Service " + service.name() + verb + String.join(", and ", counts) + ".";
    }

    /** A start-first update or its rollback runs more tasks than the service wants for a while. */
    private String share(int count) {
        return count > desiredCount
                ? Wording.count(count, "task")
                : count + " of " + Wording.count(desiredCount, "task");
    }

    private boolean isRolledBack() {
        return service.updateState().equals("rollback_completed");
    }

    private String wayBack() {
        if (isRolledBack() && !running.isEmpty()) {
            return "The next apply tries the failed release again. To keep the last good one instead, "
                    + restore(service.image());
        }
        return LastGoodImage.of(service).map(this::wayBackTo).orElse("It has no earlier release to go back to.");
    }

    /**
     * After a rollback, the previous release is not called good if none of its tasks runs: it may never have worked.
     */
    private String wayBackTo(String image) {
        boolean failsToo =
                service.updateState().startsWith("rollback") && running.isEmpty() && image.equals(service.image());
        return failsToo
                ? "Swarm rolled back to the previous release, which does not run either. To try that one again, "
                        + restore(image)
                : "To get the last good release back instead, " + restore(image);
    }

    /**
     * Says which edit brings an image back. The image is named with its digest, so the advice also holds if its tag has
     * moved.
     */
    private String restore(String image) {
        String place = desired.isInStack() ? "the Compose file" : "the topology";
        if (isFailedImage(image)) {
            return "undo the changes to the service in " + place + ".";
        }
        String action;
        if (isSensitive()) {
            action = "restore its image in " + place;
        } else if (new ImageName(image).isBuilt()) {
            action = "restore the sources that its image was built from";
        } else {
            action = "set its image to \"" + image + "\" in " + place;
        }
        return action + ", and undo any other change to the service.";
    }

    /**
     * Returns whether the failed release had this image too, so that another change must be the cause. After a rollback
     * the swarm no longer has the failed spec, so the planned image is compared, which matches only if it has a digest.
     */
    private boolean isFailedImage(String image) {
        Optional<String> failed =
                service.updateState().startsWith("rollback") ? desired.image().known() : Optional.of(service.image());
        return failed.equals(Optional.of(image));
    }

    private String shown(String image) {
        return isSensitive() ? "a sensitive image" : image;
    }

    private boolean isSensitive() {
        return OpaqueValues.containsSecret(desired.rawImage());
    }
}
