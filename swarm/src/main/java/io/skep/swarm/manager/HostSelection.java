package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.NameSuggester;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Resolves host names or addresses from the command line to hosts in the state. */
public final class HostSelection {

    private HostSelection() {}

    /**
     * Returns the addresses of the named hosts.
     *
     * @throws UserError if a host is not in the state; the message suggests one that is, or lists them
     */
    public static SortedSet<Address> resolve(ReadContext context, Collection<String> names) {
        List<String> available = context.outputs(Kinds.HOST).keySet().stream()
                .map(Address::label)
                .toList();
        SortedSet<Address> hosts = new TreeSet<>();
        for (String name : names) {
            hosts.add(HostLookup.find(context, name)
                    .orElseThrow(() -> new UserError("Host " + name + " is not in the state. "
                            + NameSuggester.hint(name, available)
                                    .orElse("Available hosts: " + String.join(", ", available) + "."))));
        }
        return hosts;
    }
}
