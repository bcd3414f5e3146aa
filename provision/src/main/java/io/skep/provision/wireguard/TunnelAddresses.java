package io.skep.provision.wireguard;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The tunnel addresses after a plan. A host keeps its address, also when it is replaced. A new host gets the lowest one
 * that no other has, not even one that the plan removes.
 *
 * @param assigned has no entry for a tunnel whose subnet is full
 */
record TunnelAddresses(Map<Address, String> assigned) {

    static Optional<String> planned(PlanContext context, Address tunnel) {
        return Optional.ofNullable(context.once(TunnelAddresses.class, () -> assign(context))
                .assigned()
                .get(tunnel));
    }

    /** Returns what the peers know of a tunnel before the plan. */
    static MeshPeer before(PlanContext context, Address tunnel) {
        return MeshPeer.of(
                context.observed(tunnel) instanceof Observed.Present present
                        ? present.outputs()
                        : context.storedOutputs(tunnel));
    }

    /** Returns whether an address is in its usual spelling, and inside a subnet but at neither end of it. */
    static boolean isUsable(String text, Cidr subnet) {
        return Cidr.parseAddress(text)
                .filter(address -> subnet.contains(address)
                        && address.address(BigInteger.ZERO).equals(text))
                .filter(address -> !address.network().equals(subnet.network())
                        && !address.end().equals(subnet.end()))
                .isPresent();
    }

    private static TunnelAddresses assign(PlanContext context) {
        SortedMap<Address, TunnelSpec> specs = new TreeMap<>();
        Set<String> taken = new HashSet<>();
        for (Address tunnel : context.addresses(Kinds.WIREGUARD)) {
            context.spec(tunnel)
                    .map(TunnelSpec::of)
                    .filter(spec -> !spec.isDataPath())
                    .ifPresent(spec -> specs.put(tunnel, spec));
            taken.add(before(context, tunnel).address());
        }
        specs.values().forEach(spec -> spec.address().ifPresent(taken::add));
        Map<Address, String> assigned = new HashMap<>();
        specs.forEach((tunnel, spec) -> spec.address()
                .or(() -> Optional.of(before(context, tunnel).address()).filter(kept -> isUsable(kept, spec.network())))
                .or(() -> lowestFree(spec.network(), taken))
                .ifPresent(address -> {
                    assigned.put(tunnel, address);
                    taken.add(address);
                }));
        return new TunnelAddresses(assigned);
    }

    private static Optional<String> lowestFree(Cidr subnet, Set<String> taken) {
        return LongStream.range(1, subnet.size().longValue() - 1)
                .mapToObj(offset -> subnet.address(BigInteger.valueOf(offset)))
                .filter(address -> !taken.contains(address))
                .findFirst();
    }
}
