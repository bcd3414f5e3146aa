package io.skep.swarm.service.block;

import io.skep.plans.resource.Address;
import java.util.function.BiPredicate;

/**
 * One kind of firewall in front of a host's ports, such as the host's own or a cloud's. The modules that manage those
 * firewalls provide these, so that {@link PublicPorts} can ask them.
 *
 * @param name what messages call the firewall
 * @param remedy how to open ports in it, with {@code PORTS} in place of their list
 * @param closes tests whether the firewall is certain to close a given TCP port of a given host
 */
public record PortFilter(String name, String remedy, BiPredicate<Address, Integer> closes) {}
