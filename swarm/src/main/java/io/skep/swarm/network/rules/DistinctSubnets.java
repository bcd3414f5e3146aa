package io.skep.swarm.network.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Rejects a plan in which the subnets of two networks overlap. The engine would otherwise reject the second network in
 * the middle of an apply.
 */
public final class DistinctSubnets implements PlanCheck {

    private record NetworkSubnet(Address network, Cidr subnet, boolean explicit) {}

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<NetworkSubnet> networkSubnets = new ArrayList<>();
        for (Address network : context.desiredAddresses(Kinds.NETWORK)) {
            PlannedSubnets.of(context, network)
                    .ifPresent(subnets -> subnets.subnets()
                            .forEach(candidate ->
                                    networkSubnets.add(new NetworkSubnet(network, candidate, subnets.explicit()))));
        }
        networkSubnets.sort(Comparator.comparing(NetworkSubnet::subnet, Cidr::compareTo));
        List<Diagnostic> diagnostics = new ArrayList<>();
        // Two subnets are either disjoint or nested. In sorted order, it is therefore enough to compare each subnet
        // with the most recent one that no earlier subnet contains.
        Optional<NetworkSubnet> widest = Optional.empty();
        for (NetworkSubnet candidate : networkSubnets) {
            Optional<NetworkSubnet> overlapping =
                    widest.filter(other -> other.subnet().overlaps(candidate.subnet())
                            && !other.network().equals(candidate.network()));
            overlapping.ifPresent(other -> diagnostics.add(overlapError(context, other, candidate)));
            if (widest.filter(other -> other.subnet().contains(candidate.subnet()))
                    .isEmpty()) {
                widest = Optional.of(candidate);
            }
        }
        diagnostics.addAll(checkDefaultPools(context, networkSubnets));
        return diagnostics;
    }

    private static Diagnostic overlapError(PlanContext context, NetworkSubnet first, NetworkSubnet second) {
        return Diagnostic.error(
                        "Subnets overlap",
                        context.describe(first.network()) + " and " + context.describe(second.network())
                                + " have overlapping subnets: " + first.subnet() + " and " + second.subnet() + ".")
                .withHint(
                        "Change the subnet of one of the networks, or omit it so that the swarm allocates a free one.");
    }

    /**
     * Warns about explicit subnets inside the swarm's default address pool. The swarm may allocate the same subnet to
     * another network that is created first.
     */
    private static List<Diagnostic> checkDefaultPools(PlanContext context, List<NetworkSubnet> networkSubnets) {
        List<Cidr> pools = SwarmSpec.desired(context).defaultAddrPool().known().stream()
                .flatMap(text -> Cidr.parse(text).stream())
                .toList();
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (NetworkSubnet candidate : networkSubnets) {
            for (Cidr pool : pools) {
                if (candidate.explicit() && pool.overlaps(candidate.subnet())) {
                    diagnostics.add(ClusterWarnings.SUBNET_IN_ADDRESS_POOL
                            .about(
                                    candidate.network(),
                                    context.describe(candidate.network()) + " has the subnet " + candidate.subnet()
                                            + ", which overlaps the swarm's default_addr_pool " + pool
                                            + ". The swarm may allocate it to a network without a subnet first.")
                            .withHint("Use a subnet outside the pool, or omit the subnet."));
                }
            }
        }
        return diagnostics;
    }
}
