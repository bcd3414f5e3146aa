package io.skep.swarm.legacy;

import io.skep.plans.resource.Address;
import java.util.Optional;

/**
 * One container of a legacy swarm.
 *
 * @param host on which it is
 * @param ours whether skep made it or took it up
 * @param strategy empty for an agent
 * @param advertise {@code address:port} that it tells the others
 * @param info what a manager says of its pool; empty for an agent
 */
public record LegacyStatus(
        Address host,
        String container,
        LegacyRole part,
        String image,
        boolean running,
        boolean ours,
        String discovery,
        String strategy,
        String advertise,
        Optional<LegacyInfo> info) {}
