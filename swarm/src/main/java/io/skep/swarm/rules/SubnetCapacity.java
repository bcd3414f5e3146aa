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
 * Checks that every overlay network has enough addresses for the planned services. A swarm that runs out of addresses
 * reports this only in a manager's log, and its tasks stay pending forever.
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

    /**
     * Checks the ingress network, in which every node has an address. If the topology does not define that network, its
     * size is only an assumption, so the result is at most a warning.
     */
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
                                "Define a network with ingress = true and a larger subnet, or publish ports with mode = \"host\".")
                        .asWarning());
    }

    private static Optional<Diagnostic> said(
            PlanContext planned, String network, PlannedSubnets subnets, AddressDemand taken, long balancers) {
        long size = Values.longOf(planned.spec(Cluster.ADDRESS).orElse(Entries.NONE), "subnet_size")
                .orElse(USUAL_SIZE);
        boolean known = subnets.usable() > 0;
        if (!known && !subnets.all().isEmpty()) {
            return Optional.empty(); // An IPv6 subnet is always large enough.
        }
        long holds = known ? subnets.usable() : usable(size);
        long needed = taken.tasks() + taken.surge() + taken.virtual() + balancers + 1;
        if (needed * 4 < holds * 3) {
            return Optional.empty();
        }
        String sum =
                "%d tasks, %d extra tasks during start-first updates, %d virtual IPs, %d load balancers (one per node), 1 gateway"
                        .formatted(taken.tasks(), taken.surge(), taken.virtual(), balancers);
        String what = known ? "its subnet " + subnets.shown() : "the /" + size + " subnet that the swarm allocates";
        String detail =
                "%s needs %d addresses, and %s has %d usable addresses. Required: %s.".formatted(network, needed, what, holds, sum);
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
                ? "Use a subnet of /" + prefix + " or larger"
                : "Set an explicit subnet of /" + prefix + " or larger";
        return write + ", or set endpoint_mode = \"dnsrr\" on services that need no virtual IP.";
    }

    private static long usable(long prefix) {
        return (1L << (Integer.SIZE - prefix)) - 2;
    }
}
