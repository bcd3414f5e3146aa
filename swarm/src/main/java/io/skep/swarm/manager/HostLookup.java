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
    public static Optional<Address> among(Collection<Address> hosts, String name) {
        List<Address> found = hosts.stream()
                .filter(each -> each.toString().equals(name) || each.toString().equals("host." + name))
                .toList();
        if (found.isEmpty()) {
            found = hosts.stream().filter(each -> each.label().equals(name)).toList();
        }
        if (found.size() > 1) {
            throw new UserError(name + " is ambiguous: it matches " + found + ". Use the full address, such as '" + found.getFirst() + "'");
        }
        return found.stream().findFirst();
    }
}
