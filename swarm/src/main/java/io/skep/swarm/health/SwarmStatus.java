package io.skep.swarm.health;

import io.skep.plans.resource.RaftQuorum;
import io.skep.swarm.network.SubnetUsage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of a swarm at one moment, as reported by a manager.
 *
 * @param queriedHost the name of the manager host that was queried
 * @param caExpiry the expiry time of the swarm's root CA certificate
 */
public record SwarmStatus(
        String id,
        String queriedHost,
        List<NodeStatus> nodes,
        List<ServiceStatus> services,
        List<SubnetUsage> subnets,
        Optional<Instant> caExpiry,
        List<OneOffStatus> oneOffs) {

    /**
     * A service among {@link #services} that exists only for a one-off command.
     *
     * @param origin the service that it is a copy of
     */
    public record OneOffStatus(String name, String origin, boolean abandoned) {}

    public SwarmStatus {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
        subnets = List.copyOf(subnets);
        oneOffs = List.copyOf(oneOffs);
    }

    /** Returns the nodes that a service is down for, because only they could run it. */
    public List<NodeStatus> nodesAwaitedBy(ServiceStatus service) {
        return nodes.stream()
                .filter(node -> service.isDown() && service.awaitedNodes().contains(node.id()))
                .toList();
    }

    /** Returns the number of managers. */
    public long managerCount() {
        return nodes.stream().filter(NodeStatus::manager).count();
    }

    /** Returns the number of reachable managers. */
    public long reachableManagerCount() {
        return nodes.stream()
                .filter(NodeStatus::manager)
                .filter(NodeStatus::reachable)
                .count();
    }

    /**
     * Returns how many more managers can fail without losing quorum. The result is negative if quorum is already lost.
     */
    public long quorumMargin() {
        return RaftQuorum.of(managerCount()).margin(reachableManagerCount());
    }
}
