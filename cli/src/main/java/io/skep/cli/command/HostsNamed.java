package io.skep.cli.command;

import io.skep.plans.apply.Window;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.HostNamed;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The recorded hosts that were typed, by name or address. */
public final class HostsNamed {

    private HostsNamed() {}

    /** All of them; one that is not recorded is an error that names those that are. */
    public static SortedSet<Address> of(Window window, Collection<String> names) {
        Collection<Address> known = window.outputs("host").keySet();
        SortedSet<Address> hosts = new TreeSet<>();
        for (String name : names) {
            hosts.add(HostNamed.among(known, name)
                    .orElseThrow(() -> new UserError("No host is called " + name + ". Hosts: "
                            + known.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".")));
        }
        return hosts;
    }
}
