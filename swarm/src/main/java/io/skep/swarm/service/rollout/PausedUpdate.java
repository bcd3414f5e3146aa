package io.skep.swarm.service.rollout;

import io.skep.swarm.document.DocumentWriter;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles updates that the swarm has given up on. The swarm keeps that status and takes no action until the service is
 * updated again.
 */
public final class PausedUpdate {

    private static final Set<String> PAUSED_STATES = Set.of("paused", "rollback_paused");

    private PausedUpdate() {}

    /** Returns whether the service's last update was paused or rolled back. */
    public static boolean isPausedOrRolledBack(ObjectNode service) {
        return isPaused(service) || updateState(service).equals("rollback_completed");
    }

    /** Returns whether the service's last update or rollback was paused, leaving its tasks partly updated. */
    public static boolean isPaused(ObjectNode service) {
        return PAUSED_STATES.contains(updateState(service));
    }

    /** Modifies a spec so that the swarm replaces all tasks, as {@code docker service update --force} does. */
    public static ObjectNode forceUpdate(ObjectNode spec) {
        ObjectNode task = DocumentWriter.getOrCreateObject(spec, "TaskTemplate");
        task.put("ForceUpdate", task.path("ForceUpdate").asLong(0) + 1);
        return spec;
    }

    private static String updateState(JsonNode service) {
        return service.path("UpdateStatus").path("State").asString("");
    }
}
