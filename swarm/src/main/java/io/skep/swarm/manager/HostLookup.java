package io.skep.swarm.manager;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the host that the user named, by its address or by its label if the label is unique. */
public final class HostLookup {

    private HostLookup() {}

    /**
     * Returns the matching host, or empty if none matches.
     *
     * @throws UserError if several hosts match
     */
    public static Optional<Address> find(Collection<Address> hosts, String name) {
        List<Address> matches = hosts.stream()
                .filter(host -> host.toString().equals(name) || host.toString().equals("host." + name))
                .toList();
        if (matches.isEmpty()) {
            matches = hosts.stream().filter(host -> host.label().equals(name)).toList();
        }
        if (matches.size() > 1) {
            throw new UserError(name + " is ambiguous: it matches " + matches + ". Use the full address, such as '"
                    + matches.getFirst() + "'");
        }
        return matches.stream().findFirst();
    }
}
