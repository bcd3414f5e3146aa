package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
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
    public static SortedSet<Address> resolve(ReadContext context, Collection<String> names) {
        Collection<Address> available = context.outputs("host").keySet();
        SortedSet<Address> hosts = new TreeSet<>();
        for (String name : names) {
            hosts.add(HostLookup.find(context, name)
                    .orElseThrow(() -> new UserError("Host " + name + " is not in the state. Available hosts: "
                            + available.stream().map(Address::toString).collect(Collectors.joining(", ")) + ".")));
        }
        return hosts;
    }
}
