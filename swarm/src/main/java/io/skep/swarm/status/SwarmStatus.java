package io.skep.swarm.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of a swarm at one moment, as reported by a manager.
 *
 * @param through the name of the manager host that was queried
 * @param authorityEnds the expiry time of the swarm's root CA certificate
 */
public record SwarmStatus(
        String id,
        String through,
        List<NodeStatus> nodes,
        List<ServiceStatus> services,
        List<SubnetUsage> subnets,
        Optional<Instant> authorityEnds) {
    public SwarmStatus {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
        subnets = List.copyOf(subnets);
    }

    /** Returns the number of managers. */
    public long managers() {
        return nodes.stream().filter(NodeStatus::manager).count();
    }

    /** Returns the number of reachable managers. */
    public long reachable() {
        return nodes.stream()
                .filter(NodeStatus::manager)
                .filter(NodeStatus::reachable)
                .count();
    }

    /**
     * Returns how many more managers can fail without losing quorum. The result is negative if quorum is already lost.
     */
    public long margin() {
        return reachable() - (managers() / 2 + 1);
    }
}
