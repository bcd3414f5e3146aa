package io.skep.cli.operation;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostLookup;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Resolves host names or addresses from the command line to hosts in the state. */
public final class HostSelection {

    private HostSelection() {}

    /**
     * Returns the addresses of the named hosts.
     *
     * @throws UserError if a host is not in the state; the message lists those that are
     */
    public static SortedSet<Address> of(ReadContext window, Collection<String> names) {
        Collection<Address> known = window.outputs("host").keySet();
        SortedSet<Address> hosts = new TreeSet<>();
        for (String name : names) {
            hosts.add(HostLookup.among(known, name)
                    .orElseThrow(() -> new UserError("Host " + name + " is not in the state. Available hosts: " + known.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".")));
        }
        return hosts;
    }
}
