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
 * @param chosen whether the topology sets the subnets. Otherwise the swarm allocates them.
 * @param all the subnets, or an empty list if the swarm has not allocated them yet
 * @param usable the number of usable IPv4 addresses in the subnets
 */
public record PlannedSubnets(boolean chosen, List<Cidr> all, long usable) {

    /** Returns the subnets of an overlay network that uses the default IPAM driver, or empty for any other network. */
    public static Optional<PlannedSubnets> of(PlanContext planned, Address network) {
        Entries spec = planned.spec(network).orElse(Entries.NONE);
        boolean ours = says(spec, "driver", "overlay") && says(spec, "ipam_driver", "default");
        if (!ours) {
            return Optional.empty();
        }
        List<Entries> pools = AddressPools.of(spec);
        boolean stays = !(planned.change(network) instanceof Change.Replace);
        boolean chosen = !pools.isEmpty();
        if (!chosen && stays && planned.seen(network) instanceof Observed.Present(Entries values, Entries _)) {
            pools = AddressPools.of(values);
        }
        long usable = 0;
        for (Entries pool : pools) {
            Optional<Cidr> subnet = AddressPools.cidr(pool, "subnet").filter(each -> !each.isIpv6());
            if (subnet.isPresent()) {
                usable += usable(AddressPools.cidr(pool, "ip_range").orElse(subnet.get()), subnet.get());
            }
        }
        List<Cidr> all = pools.stream()
                .flatMap(pool -> AddressPools.cidr(pool, "subnet").stream())
                .toList();
        return Optional.of(new PlannedSubnets(chosen, all, usable));
    }

    /** Formats the IPv4 subnets for a message. */
    public String shown() {
        return String.join(
                " and ",
                all.stream().filter(each -> !each.isIpv6()).map(Cidr::toString).toList());
    }

    private static boolean says(Entries spec, String key, String word) {
        return Values.textOf(spec, key).orElse(word).equals(word);
    }

    /** Counts the addresses of a range, without the network and broadcast addresses of its subnet. */
    private static long usable(Cidr range, Cidr subnet) {
        int reserved = (range.network().equals(subnet.network()) ? 1 : 0)
                + (range.end().equals(subnet.end()) ? 1 : 0);
        return range.size()
                .subtract(BigInteger.valueOf(reserved))
                .max(BigInteger.ZERO)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
