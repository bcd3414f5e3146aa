package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.order.Handover;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.network.rules.PlannedSubnets;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.TaskClaim;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.SoleWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Removes a service or a network before another one is created or updated, if the two may get in each other's way.
 * Otherwise a service is removed only after the plan's other services work.
 *
 * <p>For example, the service {@code nginx} is removed and the service {@code caddy} is added, both with port 80 in
 * host mode. Then {@code nginx} goes first. That is only preferred, because the two may run on different nodes.
 * {@link FreeNamesAndSubnets} requires the handovers that are certain.
 */
public final class SwarmHandovers implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        Handover.of(graph, context, context.addresses(Kinds.SERVICE), (Address _, Entries values) -> claims(values))
                .forEach(handover -> graph.prefer(handover.taking(), handover.release()));
        for (Address network : context.addresses(Kinds.NETWORK)) {
            if (context.change(network) instanceof Change.Delete removal) {
                heirsOfSubnets(context, removal)
                        .forEach(heir -> graph.preferAll(
                                graph.steps(heir), graph.steps(network).getLast()));
            }
        }
        return orderWriters(graph, context);
    }

    /**
     * Starts a {@link SoleWriter} only after the service that gives its data up has ended, as in a rename. That order is no mere
     * preference, so the plan is refused if the old service would still run.
     */
    private static List<Diagnostic> orderWriters(StepGraph graph, PlanContext context) {
        Map<String, List<Address>> givers = new HashMap<>();
        for (Address service : context.addresses(Kinds.SERVICE)) {
            List<String> kept = written(context.spec(service).filter(_ -> context.isDeclared(service)));
            exclusive(context.valuesBefore(service)).stream()
                    .filter(source -> !kept.contains(source) && !(context.change(service) instanceof Change.Forget))
                    .forEach(source -> givers.computeIfAbsent(source, _ -> new ArrayList<>())
                            .add(service));
        }
        List<Diagnostic> errors = new ArrayList<>();
        for (Address taker : context.desiredAddresses(Kinds.SERVICE)) {
            for (String source : exclusive(context.change(taker).valuesAfter())) {
                boolean isTaken = givers.containsKey(source)
                        && !written(context.valuesBefore(taker)).contains(source);
                for (Address giver : isTaken ? givers.getOrDefault(source, List.of()) : List.<Address>of()) {
                    List<StepGraph.Node> release = graph.steps(giver);
                    boolean isOrdered = !release.isEmpty()
                            && graph.prefer(graph.steps(taker).getFirst(), release.getLast());
                    if (!isOrdered && !context.isDeclared(giver)) {
                        errors.add(stillWritten(context, giver, taker, source));
                    }
                }
            }
        }
        return errors;
    }

    private static List<String> written(Optional<Entries> values) {
        return values.map(ServiceSpec::of).map(SoleWriter::written).orElse(List.of());
    }

    private static List<String> exclusive(Optional<Entries> values) {
        return values.map(ServiceSpec::of).map(SoleWriter::exclusive).orElse(List.of());
    }

    private static Diagnostic stillWritten(PlanContext context, Address giver, Address taker, String source) {
        return Diagnostic.error(
                        "Data still has a writer",
                        context.describe(taker) + " takes over " + new LocalVolumes(List.of(source)) + " from " + giver
                                + ", which this plan does not remove first. Two writers corrupt a database.")
                .withHint(
                        "Apply both changes together, without -target or -exclude. Or stop the old service first, with"
                                + " `docker service scale " + ObjectNames.dockerName(giver) + "=0` on a manager.");
    }

    /**
     * Returns what a service holds that another may need, as strings to compare: its host-mode ports, the
     * mounts that it writes to, and reserved capacity.
     */
    private static Set<String> claims(Entries values) {
        ServiceSpec spec = ServiceSpec.of(values);
        TaskClaim claim = Placement.of(spec).claim();
        Set<String> claims = new HashSet<>();
        claim.hostPorts().forEach(port -> claims.add("port " + port));
        if (claim.reserves()) {
            claims.add("reservations");
        }
        spec.mounts().stream()
                .filter(mount -> mount.readOnly().mayBe(false))
                .flatMap(mount -> mount.source().known().stream())
                .forEach(source -> claims.add("mount " + source));
        return claims;
    }

    /** Returns the networks that overlap the subnets of one that the plan removes. */
    static List<Address> heirsOfSubnets(PlanContext context, Change.Delete removal) {
        List<Cidr> released = PlannedSubnets.in(removal.before());
        return context.desiredAddresses(Kinds.NETWORK).stream()
                .filter(network -> PlannedSubnets.of(context, network).stream()
                        .flatMap(planned -> planned.subnets().stream())
                        .anyMatch(subnet -> released.stream().anyMatch(subnet::overlaps)))
                .toList();
    }
}
