package io.skep.swarm.network.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.network.AddressPool;
import io.skep.swarm.network.ConfigNetworkType;
import io.skep.swarm.network.NetworkSpec;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The subnets of a network as far as they are known at plan time.
 *
 * @param explicit whether the topology sets the subnets. Otherwise the swarm allocates them.
 * @param subnets the subnets, or an empty list if the swarm has not allocated them yet
 * @param usableAddresses the number of usable IPv4 addresses in the subnets
 */
public record PlannedSubnets(boolean explicit, List<Cidr> subnets, long usableAddresses) {

    /** Returns the subnets of an overlay network that uses the default IPAM driver, or empty for any other network. */
    public static Optional<PlannedSubnets> of(PlanContext context, Address network) {
        Entries spec = context.spec(network).orElse(Entries.NONE);
        if (!areAllocatedBySwarm(spec)) {
            return Optional.empty();
        }
        List<AddressPool> pools = AddressPool.of(spec);
        // A network that the plan keeps also keeps the subnets that the swarm allocated for it. A replacement gets new
        // ones.
        boolean retained = !(context.change(network) instanceof Change.Replace);
        boolean explicit = !pools.isEmpty();
        if (!explicit && retained && context.observed(network) instanceof Observed.Present(Entries values, Entries _)) {
            pools = AddressPool.of(values);
        }
        long usableAddresses = 0;
        for (AddressPool pool : pools) {
            Optional<Cidr> subnet = pool.cidr().filter(cidr -> !cidr.isIpv6());
            if (subnet.isPresent()) {
                usableAddresses += countAddresses(
                        pool.ipRange().known().flatMap(Cidr::parse).orElse(subnet.get()), subnet.get());
            }
        }

        return Optional.of(new PlannedSubnets(explicit, AddressPool.subnets(pools), usableAddresses));
    }

    /** Returns whether a network is an overlay network with the default IPAM driver. No two of those can share a subnet. */
    public static boolean areAllocatedBySwarm(Entries network) {
        NetworkSpec settings = NetworkSpec.of(network);
        return settings.isOverlay()
                && settings.ipamDriver().known().orElse("default").equals("default");
    }

    /** Returns the subnets that the topology states for networks of any driver, except unknown and sensitive ones. */
    public static List<String> stated(PlanContext context) {
        return Stream.of(Kinds.NETWORK, ConfigNetworkType.KIND)
                .flatMap(kind -> context.desiredAddresses(kind).stream())
                .flatMap(network -> AddressPool.of(context.spec(network).orElse(Entries.NONE)).stream())
                .flatMap(pool -> pool.rawSubnet() instanceof Value.Text(String text) ? Stream.of(text) : Stream.empty())
                .toList();
    }

    /** Returns the subnets among a network's attributes. */
    public static List<Cidr> in(Entries values) {
        return AddressPool.subnets(AddressPool.of(values));
    }

    /** Formats the IPv4 subnets for a message. */
    public String format() {
        return subnets.stream()
                .filter(cidr -> !cidr.isIpv6())
                .map(Cidr::toString)
                .collect(Collectors.joining(" and "));
    }

    /** Counts the addresses of a range, without the network and broadcast addresses of its subnet. */
    private static long countAddresses(Cidr range, Cidr subnet) {
        int reserved = (range.network().equals(subnet.network()) ? 1 : 0)
                + (range.end().equals(subnet.end()) ? 1 : 0);
        return range.size()
                .subtract(BigInteger.valueOf(reserved))
                .max(BigInteger.ZERO)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
