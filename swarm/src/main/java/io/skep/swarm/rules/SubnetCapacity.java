package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.network.PlannedSubnets;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.placement.AddressDemand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Every overlay has the addresses that what is planned takes: a swarm that runs out of them says so in a manager's log only, and its
 * tasks wait for ever.
 */
public final class SubnetCapacity implements OrderRule {

    private static final long USUAL_SIZE = 24;
    private static final int SMALLEST = 30;

    @Override
    public String name() {
        return "SubnetsHold";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        long nodes = planned.wanted("node").size();
        Map<Address, AddressDemand> taken = new TreeMap<>();
        List<AddressDemand> published = new ArrayList<>();
        for (Address service : planned.wanted("service")) {
            Entries spec = planned.spec(service).orElse(Entries.NONE);
            AddressDemand own = AddressDemand.of(spec, nodes);
            ServiceType.networks(spec).forEach(network -> taken.merge(network, own, AddressDemand::plus));
            if (ProtectIngress.publishes(spec)) {
                published.add(own);
            }
        }
        List<Diagnostic> said = new ArrayList<>();
        taken.forEach((network, addresses) -> PlannedSubnets.of(planned, network)
                .flatMap(subnets ->
                        said(planned, planned.told(network), subnets, addresses, Math.min(nodes, addresses.tasks())))
                .ifPresent(said::add));
        published.stream()
                .reduce(AddressDemand::plus)
                .flatMap(addresses -> ofMesh(planned, addresses, nodes))
                .ifPresent(said::add);
        return said;
    }

    /** Each node has an address in it. Of one that the topology does not name the size is only presumed, so that refuses nothing. */
    private static Optional<Diagnostic> ofMesh(PlanContext planned, AddressDemand taken, long nodes) {
        Optional<Address> own = planned.wanted("network").stream()
                .filter(network ->
                        planned.spec(network).filter(ProtectIngress::ingress).isPresent())
                .findFirst();
        if (own.isPresent()) {
            return PlannedSubnets.of(planned, own.get())
                    .flatMap(subnets -> said(planned, planned.told(own.get()), subnets, taken, nodes));
        }
        return said(planned, "The routing mesh", new PlannedSubnets(false, List.of(), 0), taken, nodes)
                .map(problem -> problem.withHint(
                                "Write a network with ingress = true and a larger subnet, or publish ports with mode = \"host\".")
                        .asWarning());
    }

    private static Optional<Diagnostic> said(
            PlanContext planned, String network, PlannedSubnets subnets, AddressDemand taken, long balancers) {
        long size = Values.longOf(planned.spec(Cluster.ADDRESS).orElse(Entries.NONE), "subnet_size")
                .orElse(USUAL_SIZE);
        boolean known = subnets.usable() > 0;
        if (!known && !subnets.all().isEmpty()) {
            return Optional.empty(); // IPv6 has enough
        }
        long holds = known ? subnets.usable() : usable(size);
        long needed = taken.tasks() + taken.surge() + taken.virtual() + balancers + 1;
        if (needed * 4 < holds * 3) {
            return Optional.empty();
        }
        String sum =
                "%d tasks, %d more while updates start new ones first, %d virtual addresses, %d load balancers (one a node), 1 gateway"
                        .formatted(taken.tasks(), taken.surge(), taken.virtual(), balancers);
        String what = known ? "its subnet " + subnets.shown() : "a subnet of /" + size + ", as the swarm chooses them,";
        String detail =
                "%s takes %d addresses, and %s has %d for use: %s.".formatted(network, needed, what, holds, sum);
        Diagnostic problem = Diagnostic.error(needed >= holds ? "Subnet too small" : "Subnet nearly full", detail)
                .withHint(hint(subnets, needed));
        return Optional.of(needed >= holds ? problem : problem.asWarning());
    }

    private static String hint(PlannedSubnets subnets, long needed) {
        int prefix = SMALLEST;
        while (prefix > 1 && usable(prefix) * 3 <= needed * 4) {
            prefix--;
        }
        String write = subnets.chosen()
                ? "Write a subnet of /" + prefix + " or more"
                : "Write a subnet of its own, of /" + prefix + " or more";
        return write + ", or endpoint_mode = \"dnsrr\" where no virtual address is needed.";
    }

    private static long usable(long prefix) {
        return (1L << (Integer.SIZE - prefix)) - 2;
    }
}
