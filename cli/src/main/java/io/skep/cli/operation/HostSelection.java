package io.skep.cli.operation;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostLookup;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The recorded hosts that were typed, by name or address. */
public final class HostSelection {

    private HostSelection() {}

    /** All of them; one that is not recorded is an error that names those that are. */
    public static SortedSet<Address> of(ReadContext window, Collection<String> names) {
        Collection<Address> known = window.outputs("host").keySet();
        SortedSet<Address> hosts = new TreeSet<>();
        for (String name : names) {
            hosts.add(HostLookup.among(known, name)
                    .orElseThrow(() -> new UserError("No host is called " + name + ". Hosts: "
                            + known.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".")));
        }
        return hosts;
    }
}
