package io.skep.swarm.service.task;

import io.skep.plans.resource.Address;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A task, as reported by the managers.
 *
 * @param service the name of its service
 * @param slot the slot number, or 0 for a task of a global service
 * @param node the hostname of its node, or an empty string if it is not assigned yet
 * @param host the node's host, or empty if the node is not in the state
 * @param state the current state: {@code new pending ... running complete failed rejected shutdown}
 * @param desiredState the desired state
 * @param since the time it entered its current state, or empty if the swarm does not report it
 * @param error why it has ended or cannot start, or an empty string
 * @param containerId the container ID, or an empty string if there is no container
 */
public record TaskInfo(
        String id,
        String service,
        long slot,
        String node,
        Optional<Address> host,
        String state,
        String desiredState,
        Optional<Instant> since,
        String error,
        String image,
        String containerId) {

    private static final Set<String> TERMINAL_DESIRED_STATES = Set.of("shutdown", "remove");
    private static final Set<String> FAILED_STATES = Set.of("failed", "rejected", "orphaned");

    /** Returns the task's name, such as {@code web.2}, or {@code web.delta} for a global service. */
    public String name() {
        return service + "." + (slot > 0 ? Long.toString(slot) : hostName());
    }

    /** Returns the host's name, or the node's hostname if the host is unknown. */
    public String hostName() {
        return host.map(Address::label).orElse(node);
    }

    /** Returns a key for the task's slot. Tasks with the same key replace one another. */
    public String slotKey() {
        return service + "." + (slot > 0 ? Long.toString(slot) : node);
    }

    public boolean isRunning() {
        return state.equals("running");
    }

    /** Returns whether the swarm wants the task shut down or removed. */
    public boolean isUnwanted() {
        return TERMINAL_DESIRED_STATES.contains(desiredState);
    }

    /** Returns whether the task is not running and the swarm wants it shut down or removed. */
    public boolean isFinished() {
        return isUnwanted() && !isRunning();
    }

    /** Returns whether the task failed, was rejected, was orphaned, or completed although it must keep running. */
    public boolean hasFailed() {
        return FAILED_STATES.contains(state) || (state.equals("complete") && !error.isEmpty());
    }
}
