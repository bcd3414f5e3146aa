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

    private record Used(Address network, Cidr subnet, boolean chosen) {}

    @Override
    public String name() {
        return "SubnetsApart";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Used> used = new ArrayList<>();
        for (Address network : planned.wanted("network")) {
            PlannedSubnets.of(planned, network)
                    .ifPresent(subnets ->
                            subnets.all().forEach(each -> used.add(new Used(network, each, subnets.chosen()))));
        }
        used.sort((one, other) -> one.subnet().compareTo(other.subnet()));
        List<Diagnostic> said = new ArrayList<>();
        Optional<Used> widest = Optional.empty();
        for (Used each : used) {
            Optional<Used> before = widest.filter(other ->
                    other.subnet().overlaps(each.subnet()) && !other.network().equals(each.network()));
            before.ifPresent(other -> said.add(overlap(planned, other, each)));
            if (widest.filter(other -> other.subnet().contains(each.subnet())).isEmpty()) {
                widest = Optional.of(each);
            }
        }
        said.addAll(inPools(planned, used));
        return said;
    }

    private static Diagnostic overlap(PlanContext planned, Used one, Used other) {
        return Diagnostic.error(
                        "Subnets overlap",
                        planned.told(one.network()) + " and " + planned.told(other.network()) + " have overlapping subnets: " + one.subnet() + " and " + other.subnet() + ".")
                .withHint("Change the subnet of one of the networks, or omit it so that the swarm allocates a free one.");
    }

    /**
     * Warns about explicit subnets inside the swarm's default address pool. The swarm may allocate the same subnet to
     * another network that is created first.
     */
    private static List<Diagnostic> inPools(PlanContext planned, List<Used> used) {
        List<Cidr> pools =
                Values.textsOf(planned.spec(Cluster.ADDRESS).orElse(Entries.NONE), "default_addr_pool").stream()
                        .flatMap(text -> Cidr.parse(text).stream())
                        .toList();
        List<Diagnostic> said = new ArrayList<>();
        for (Used each : used) {
            for (Cidr pool : pools) {
                if (each.chosen() && pool.overlaps(each.subnet())) {
                    said.add(Diagnostic.error(
                                    "Subnet overlaps the default address pool",
                                    planned.told(each.network()) + " has the subnet " + each.subnet() + ", which overlaps the swarm's default_addr_pool " + pool + ". The swarm may allocate it to a network without a subnet first.")
                            .asWarning()
                            .withHint("Use a subnet outside the pool, or omit the subnet."));
                }
            }
        }
        return said;
    }
}
