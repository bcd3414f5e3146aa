package io.skep.swarm.legacy;

import io.skep.plans.resource.Address;
import java.util.Optional;

/**
 * The status of one legacy Swarm container.
 *
 * @param host the host that the container is on
 * @param managed whether skep created or adopted the container
 * @param strategy the scheduling strategy; empty for an agent
 * @param advertise the advertised {@code address:port}
 * @param info the cluster status that a manager reports; empty for an agent
 */
public record LegacyStatus(
        Address host,
        String container,
        LegacyRole role,
        String image,
        boolean running,
        boolean managed,
        String discovery,
        String strategy,
        String advertise,
        Optional<LegacyInfo> info) {}
