package io.skep.swarm.service.rollout;

import io.skep.swarm.document.DocumentWriter;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Updates that the swarm gave up: it keeps saying so, and tries nothing more, until the service is sent again. */
public final class PausedUpdate {

    private static final Set<String> HALFWAY = Set.of("paused", "rollback_paused");

    private PausedUpdate() {}

    /** Whether the last update of a service ended otherwise than well. */
    public static boolean halted(ObjectNode service) {
        return halfway(service) || state(service).equals("rollback_completed");
    }

    /** Whether tasks were left as the broken update had them. */
    public static boolean halfway(ObjectNode service) {
        return HALFWAY.contains(state(service));
    }

    /** Asks for new tasks of the same kind, as {@code docker service update --force} does. */
    public static ObjectNode forced(ObjectNode spec) {
        ObjectNode task = DocumentWriter.inner(spec, "TaskTemplate");
        task.put("ForceUpdate", task.path("ForceUpdate").asLong(0) + 1);
        return spec;
    }

    private static String state(JsonNode service) {
        return service.path("UpdateStatus").path("State").asString("");
    }
}
