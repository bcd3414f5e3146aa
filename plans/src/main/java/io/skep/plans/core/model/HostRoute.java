package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The SSH route to the machine that a host has now, regardless of what the plan will change.
 *
 * @param hops the route backward: the outputs of the host, then those of its jump host, and so on up to the jump host
 *     that skep connects to first. Empty if there is no machine.
 */
public record HostRoute(List<Entries> hops) {

    public static HostRoute of(PlanContext context, Address host) {
        Entries hop = switch (context.observed(host)) {
            case Observed.Present present -> present.outputs();
            case Observed.Unreachable _ -> context.storedOutputs(host);
            case Observed.Absent _, Observed.Foreign _ -> Entries.NONE;
        };
        List<Entries> hops = new ArrayList<>();
        while (!hop.entries().isEmpty()) {
            hops.add(hop);
            hop = hop.get("via") instanceof Entries via ? via : Entries.NONE;
        }
        return new HostRoute(hops);
    }

    /** Returns the host of the topology at which the route starts, if it does. */
    public Optional<Address> jumpHost() {
        return hops.stream()
                .skip(1)
                .flatMap(hop -> Values.textOf(hop, "host").stream())
                .findFirst()
                .map(Address::parse);
    }

    /** Returns the addresses of the jump hosts that are not given as hosts of the topology. */
    public List<String> jumpAddresses() {
        return hops.stream()
                .skip(1)
                .flatMap(hop -> Values.textOf(hop, "address").stream())
                .toList();
    }
}
