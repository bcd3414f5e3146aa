package io.skep.swarm.service.spec;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The state of a task at one moment.
 *
 * @param slot the slot number, or the node ID for a task of a global service
 * @param state the current state: {@code new pending ... running complete failed rejected shutdown}
 * @param desired the desired state
 * @param error the engine's error message, or an empty string
 * @param process the host PID of the container's main process, or 0 if there is none
 */
public record TaskSnapshot(String id, String slot, String nodeId, String state, String desired, String error, long process) {

    private static final Set<String> BROKEN = Set.of("failed", "rejected");
    private static final Set<String> WAITING = Set.of("new", "pending");

    public static TaskSnapshot of(JsonNode task) {
        String node = task.path("NodeID").asString("");
        int slot = task.path("Slot").asInt(0);
        JsonNode status = task.path("Status");
        return new TaskSnapshot(
                task.path("ID").asString(""),
                slot > 0 ? Integer.toString(slot) : node,
                node,
                status.path("State").asString(""),
                task.path("DesiredState").asString(""),
                status.path("Err").asString(""),
                status.path("ContainerStatus").path("PID").asLong(0));
    }

    /** Returns whether the task failed or was rejected. */
    public boolean broken() {
        return BROKEN.contains(state);
    }

    /** Returns whether the task is running, healthy and meant to keep running. */
    public boolean running() {
        return state.equals("running") && desired.equals("running");
    }

    /** Returns whether the task is waiting for a node and the swarm has reported why. */
    public boolean homeless() {
        return WAITING.contains(state) && !error.isEmpty();
    }
}
