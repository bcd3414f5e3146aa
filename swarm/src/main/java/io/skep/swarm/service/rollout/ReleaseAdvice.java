package io.skep.swarm.service.rollout;

import io.skep.plans.failure.NextStep;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says what a service runs after its rollout has failed, and whether an earlier release is kept.
 *
 * @param desired the spec that failed, as planned, so that it still marks what is sensitive
 * @param running the tasks that run and are meant to, whatever their spec
 */
record ReleaseAdvice(
        SwarmService service, ServiceSpec desired, List<SwarmTask> running, long desiredCount, boolean hasKeptRelease) {

    NextStep toStep() {
        return NextStep.manual(serving() + outlook());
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

    private String outlook() {
        if (!hasKeptRelease) {
            return " It has no earlier release to go back to.";
        }
        return isRolledBack() && !running.isEmpty() ? " The next apply tries the failed release again." : "";
    }

    private String shown(String image) {
        return isSensitive() ? "a sensitive image" : image;
    }

    private boolean isSensitive() {
        return OpaqueValues.containsSecret(desired.rawImage());
    }
}
