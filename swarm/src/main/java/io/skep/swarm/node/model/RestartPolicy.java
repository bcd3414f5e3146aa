package io.skep.swarm.node.model;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Evaluates a service's restart policy for a drain. Swarm treats a drained task like one that failed: it starts a
 * replacement only if the policy allows.
 */
final class RestartPolicy {
    private RestartPolicy() {}

    /**
     * Returns why Swarm would not replace the task if it stopped, or empty if it would.
     *
     * @param tasks all tasks of the service, including its history
     */
    static Optional<String> noReplacementReason(JsonNode task, List<ObjectNode> tasks) {
        JsonNode policy = task.path("Spec").path("RestartPolicy");
        if (policy.path("Condition").asString("").equals("none")) {
            return Optional.of("its restart condition is \"none\"");
        }
        long attempts = policy.path("MaxAttempts").asLong(0);
        // With a window, old attempts stop counting. The limit is certain to be reached only if there is no window.
        if (attempts == 0 || policy.path("Window").asLong(0) > 0) {
            return Optional.empty();
        }
        long restarts = tasks.stream()
                        .filter(other -> other.path("Slot").equals(task.path("Slot"))
                                && other.path("Spec").equals(task.path("Spec")))
                        .count()
                - 1;
        return restarts >= attempts ? Optional.of("it has used up its max_attempts of " + attempts) : Optional.empty();
    }
}
