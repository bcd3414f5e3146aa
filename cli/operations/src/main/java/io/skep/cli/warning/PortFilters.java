package io.skep.cli.warning;

import io.skep.drivers.rules.CloudFirewall;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.provision.firewall.FirewallBlock;
import io.skep.swarm.service.block.PortFilter;
import java.util.List;
import java.util.SortedMap;

/** Lists the firewalls of all modules, for the warnings about ports that are open or closed. */
public final class PortFilters {
    private PortFilters() {}

    /** Returns the kinds of firewall that can close a port of the hosts among these resources. */
    public static List<PortFilter> among(SortedMap<Address, Resource> resources) {
        return List.of(
                new PortFilter(
                        "the firewall",
                        "Add allow { ports = PORTS } to the host's firewall block.",
                        (host, protocol, first, last) -> FirewallBlock.closes(resources, host, protocol, first, last)),
                new PortFilter(
                        "the cloud's firewall",
                        "Add PORTS to open_ports in the host's driver block.",
                        (host, protocol, first, last) -> CloudFirewall.closes(resources, host, protocol, first, last)));
    }
}
