package io.skep.drivers;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;

/**
 * Identifies a host and its owner, so that a driver can find the host without the state.
 *
 * @param owner the topology and lineage
 * @param address the resource address, such as {@code host.worker["charlie"]}
 * @param name the host's name, such as {@code charlie}
 */
public record HostTag(Ownership owner, Address address, String name) {}
