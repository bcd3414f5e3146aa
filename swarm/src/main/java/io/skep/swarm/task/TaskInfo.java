package io.skep.swarm.task;

import io.skep.plans.resource.Address;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A task as the managers tell of it.
 *
 * @param service the name of its service
 * @param slot which of the service's places it fills; 0 for one of a global service
 * @param node the name of its node, empty where it has none yet
 * @param host the host that node is on; empty where skep does not know it
 * @param state {@code new pending ... running complete failed rejected shutdown}
 * @param desired what the swarm wants of it
 * @param since when it came into that state; empty where the swarm does not say
 * @param error the engine's own words, empty where all is well
 * @param container the id of its container, empty where there is none
 */
public record TaskInfo(
        String id,
        String service,
        long slot,
        String node,
        Optional<Address> host,
        String state,
        String desired,
        Optional<Instant> since,
        String error,
        String image,
        String container) {

    private static final Set<String> OVER = Set.of("shutdown", "remove");
    private static final Set<String> BROKEN = Set.of("failed", "rejected", "orphaned");

    /** {@code web.2}; of a global service {@code web.delta}. */
    public String name() {
        return service + "." + (slot > 0 ? Long.toString(slot) : where());
    }

    /** The host's name, or its node's where skep does not know the host. */
    public String where() {
        return host.map(Address::label).orElse(node);
    }

    /** What it fills: two tasks of one place come one after the other. */
    public String place() {
        return service + "." + (slot > 0 ? Long.toString(slot) : node);
    }

    public boolean running() {
        return state.equals("running");
    }

    /** Whether it has ended, or will as soon as it can, and nothing of it is to be expected. */
    public boolean over() {
        return OVER.contains(desired) && !running();
    }

    /** Whether it failed or could not be started. */
    public boolean broken() {
        return BROKEN.contains(state);
    }
}
