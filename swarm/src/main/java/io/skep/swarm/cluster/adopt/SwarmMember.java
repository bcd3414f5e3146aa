package io.skep.swarm.cluster.adopt;

import io.skep.plans.resource.Address;
import java.util.Optional;

/**
 * A swarm node, as the managers report it.
 *
 * @param address the address at which the managers reach the node; empty if they report none
 * @param host the matching host; empty if the node matches no known host
 */
public record SwarmMember(String hostname, String address, String id, boolean down, Optional<Address> host) {}
