package io.skep.swarm.service.spec;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The state of a task at one moment.
 *
 * @param slot the slot number, or the node ID for a task of a global service
 * @param state the current state: {@code new pending ... running complete failed rejected shutdown}
 * @param desiredState the desired state
 * @param error the engine's error message, or an empty string
 * @param pid the host PID of the container's main process, or 0 if there is none
 */
public record TaskSnapshot(
        String id, String slot, String nodeId, String state, String desiredState, String error, long pid) {

    private static final Set<String> FAILED_STATES = Set.of("failed", "rejected");
    private static final Set<String> PENDING_STATES = Set.of("new", "pending");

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

    TaskSnapshot inSlot(String other) {
        return new TaskSnapshot(id, other, nodeId, state, desiredState, error, pid);
    }

    /** Returns whether the task failed or was rejected. */
    public boolean hasFailed() {
        return FAILED_STATES.contains(state);
    }

    /** Returns whether the task is running, healthy and meant to keep running. */
    public boolean isRunning() {
        return state.equals("running") && desiredState.equals("running");
    }

    /** Returns whether the task is waiting for a node and the swarm has reported why. */
    public boolean isUnschedulable() {
        return PENDING_STATES.contains(state) && !error.isEmpty();
    }
}
