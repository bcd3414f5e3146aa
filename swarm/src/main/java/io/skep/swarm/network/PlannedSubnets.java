package io.skep.swarm.network;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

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
        boolean defaultOverlay =
                isUnsetOrEquals(spec, "driver", "overlay") && isUnsetOrEquals(spec, "ipam_driver", "default");
        if (!defaultOverlay) {
            return Optional.empty();
        }
        List<Entries> pools = AddressPools.of(spec);
        boolean retained = !(context.change(network) instanceof Change.Replace);
        boolean explicit = !pools.isEmpty();
        if (!explicit && retained && context.observed(network) instanceof Observed.Present(Entries values, Entries _)) {
            pools = AddressPools.of(values);
        }
        long usableAddresses = 0;
        for (Entries pool : pools) {
            Optional<Cidr> subnet = AddressPools.cidr(pool, "subnet").filter(cidr -> !cidr.isIpv6());
            if (subnet.isPresent()) {
                usableAddresses +=
                        countAddresses(AddressPools.cidr(pool, "ip_range").orElse(subnet.get()), subnet.get());
            }
        }
        List<Cidr> subnets = pools.stream()
                .flatMap(pool -> AddressPools.cidr(pool, "subnet").stream())
                .toList();
        return Optional.of(new PlannedSubnets(explicit, subnets, usableAddresses));
    }

    /** Formats the IPv4 subnets for a message. */
    public String format() {
        return String.join(
                " and ",
                subnets.stream()
                        .filter(cidr -> !cidr.isIpv6())
                        .map(Cidr::toString)
                        .toList());
    }

    private static boolean isUnsetOrEquals(Entries spec, String key, String expected) {
        return Values.textOf(spec, key).orElse(expected).equals(expected);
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
