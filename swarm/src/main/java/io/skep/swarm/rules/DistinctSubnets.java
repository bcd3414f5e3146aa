package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.PlannedSubnets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rejects a plan in which the subnets of two networks overlap. The engine would otherwise reject the second network in
 * the middle of an apply.
 */
public final class DistinctSubnets implements OrderRule {

    private record NetworkSubnet(Address network, Cidr subnet, boolean explicit) {}

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext plan) {
        List<NetworkSubnet> networkSubnets = new ArrayList<>();
        for (Address network : plan.desiredAddresses("network")) {
            PlannedSubnets.of(plan, network)
                    .ifPresent(subnets -> subnets.subnets()
                            .forEach(each -> networkSubnets.add(new NetworkSubnet(network, each, subnets.explicit()))));
        }
        networkSubnets.sort((first, other) -> first.subnet().compareTo(other.subnet()));
        List<Diagnostic> diagnostics = new ArrayList<>();
        Optional<NetworkSubnet> widest = Optional.empty();
        for (NetworkSubnet each : networkSubnets) {
            Optional<NetworkSubnet> overlapping = widest.filter(other ->
                    other.subnet().overlaps(each.subnet()) && !other.network().equals(each.network()));
            overlapping.ifPresent(other -> diagnostics.add(overlapError(plan, other, each)));
            if (widest.filter(other -> other.subnet().contains(each.subnet())).isEmpty()) {
                widest = Optional.of(each);
            }
        }
        diagnostics.addAll(checkDefaultPools(plan, networkSubnets));
        return diagnostics;
    }

    private static Diagnostic overlapError(PlanContext plan, NetworkSubnet first, NetworkSubnet other) {
        return Diagnostic.error(
                        "Subnets overlap",
                        plan.describe(first.network()) + " and " + plan.describe(other.network())
                                + " have overlapping subnets: " + first.subnet() + " and " + other.subnet() + ".")
                .withHint(
                        "Change the subnet of one of the networks, or omit it so that the swarm allocates a free one.");
    }

    /**
     * Warns about explicit subnets inside the swarm's default address pool. The swarm may allocate the same subnet to
     * another network that is created first.
     */
    private static List<Diagnostic> checkDefaultPools(PlanContext plan, List<NetworkSubnet> networkSubnets) {
        List<Cidr> pools = Values.textsOf(plan.spec(Cluster.ADDRESS).orElse(Entries.NONE), "default_addr_pool").stream()
                .flatMap(text -> Cidr.parse(text).stream())
                .toList();
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (NetworkSubnet each : networkSubnets) {
            for (Cidr pool : pools) {
                if (each.explicit() && pool.overlaps(each.subnet())) {
                    diagnostics.add(Diagnostic.error(
                                    "Subnet overlaps the default address pool",
                                    plan.describe(each.network()) + " has the subnet " + each.subnet()
                                            + ", which overlaps the swarm's default_addr_pool " + pool
                                            + ". The swarm may allocate it to a network without a subnet first.")
                            .asWarning()
                            .withHint("Use a subnet outside the pool, or omit the subnet."));
                }
            }
        }
        return diagnostics;
    }
}
