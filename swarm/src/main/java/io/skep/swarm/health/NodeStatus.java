package io.skep.swarm.health;

import io.skep.plans.resource.Address;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of a node, as reported by the managers.
 *
 * @param host the node's host, or empty if the node is not in the state
 * @param manager whether the node is a manager
 * @param reachable whether the node is reachable as a Raft member; always true for a worker
 * @param state one of {@code ready down unknown disconnected}
 * @param availability one of {@code active pause drain}
 * @param engineVersion the engine version
 * @param error the error that the node's own engine reports while the node is not ready, or an empty string
 * @param certificateExpiry the expiry time of the node's certificate, or empty if it could not be read from the host
 */
public record NodeStatus(
        String id,
        String hostname,
        Optional<Address> host,
        boolean manager,
        boolean leader,
        boolean reachable,
        String state,
        String availability,
        String engineVersion,
        String address,
        String error,
        Optional<Instant> certificateExpiry) {

    /** Returns the host's name in the topology, because hostnames need not be unique. Falls back to the hostname. */
    public String name() {
        return host.map(Address::label).orElse(hostname);
    }

    /** Returns whether the node is ready and, if it is a manager, reachable. */
    public boolean isUp() {
        return state.equals("ready") && reachable;
    }

    /** Returns {@code leader}, {@code manager} or {@code worker}. */
    public String role() {
        return leader ? "leader" : manager ? "manager" : "worker";
    }
}
