package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.RemoveService;
import io.skep.swarm.service.UpdateService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A port of the routing mesh is one service's: two that ask for it are refused, which a swarm does not do where they come at once, and who takes
 * one over waits until it is free. Services may share one that all of them publish in host mode. Source: swarmkit's
 * manager/controlapi/service.go, {@code checkPortConflicts}.
 */
public final class DistinctPorts implements OrderRule {

    /** That a service publishes a port, {@code 80/tcp}. */
    private record Claim(Address service, String port, boolean mesh) {

        boolean excludes(Claim other) {
            return !service.equals(other.service) && (mesh || other.mesh);
        }
    }

    @Override
    public String name() {
        return "PortsApart";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Diagnostic> refused = new ArrayList<>();
        Map<String, List<Claim>> wanted = new HashMap<>();
        for (Address service : planned.wanted("service")) {
            boolean sent = !sending(graph, service).isEmpty();
            for (Claim claim :
                    claims(service, sent ? planned.spec(service).orElse(Entries.NONE) : seen(planned, service))) {
                List<Claim> others = wanted.computeIfAbsent(claim.port(), _ -> new ArrayList<>());
                others.stream()
                        .filter(claim::excludes)
                        .filter(other ->
                                sent || !sending(graph, other.service()).isEmpty())
                        .findFirst()
                        .ifPresent(other -> refused.add(twice(planned, other, claim)));
                others.add(claim);
            }
        }
        return refused.isEmpty() ? handOver(graph, planned, wanted) : refused;
    }

    private static List<Diagnostic> handOver(StepGraph graph, PlanContext planned, Map<String, List<Claim>> wanted) {
        List<Diagnostic> refused = new ArrayList<>();
        for (Node frees : graph.steps()) {
            Address service = frees.step().address();
            if (frees.step() instanceof RemoveService || frees.step() instanceof UpdateService) {
                for (Claim held : claims(service, seen(planned, service))) {
                    for (Node takes : takers(graph, held, wanted)) {
                        Ordering.order(graph, frees, takes);
                        if (!graph.comesAfter(takes, frees)) {
                            refused.add(stillHeld(planned, held, takes.step().address()));
                        }
                    }
                }
            }
        }
        return refused;
    }

    private static List<Node> takers(StepGraph graph, Claim held, Map<String, List<Claim>> wanted) {
        return wanted.getOrDefault(held.port(), List.of()).stream()
                .filter(held::excludes)
                .flatMap(claim -> sending(graph, claim.service()).stream())
                .toList();
    }

    private static Entries seen(PlanContext planned, Address service) {
        return planned.seen(service) instanceof Observed.Present there ? there.values() : Entries.NONE;
    }

    /** The steps that give the swarm a service's spec; none where the plan leaves it as it is. */
    private static List<Node> sending(StepGraph graph, Address service) {
        return graph.steps(service).stream()
                .filter(node -> node.step() instanceof CreateService || node.step() instanceof UpdateService)
                .toList();
    }

    /** Without ports of which something is sensitive or not known yet. */
    private static List<Claim> claims(Address service, Entries spec) {
        List<Claim> claims = new ArrayList<>();
        for (Value each : Values.itemsOf(spec, "port")) {
            if (each instanceof Entries port
                    && port.get("published") instanceof Value.Numeric published
                    && published.number().signum() > 0
                    && port.get("protocol") instanceof Value.Text(String protocol)
                    && port.get("mode") instanceof Value.Text(String mode)) {
                claims.add(new Claim(service, published.number().longValue() + "/" + protocol, mode.equals("ingress")));
            }
        }
        return claims;
    }

    private static Diagnostic twice(PlanContext planned, Claim one, Claim other) {
        return Diagnostic.error(
                        "A port is published twice",
                        planned.told(one.service()) + " and " + planned.told(other.service()) + " both publish "
                                + one.port() + ".")
                .withHint("Give one of them another port, and leave neither out of the plan.");
    }

    private static Diagnostic stillHeld(PlanContext planned, Claim held, Address taker) {
        return Diagnostic.error(
                        "A port is not free in time",
                        planned.told(taker) + " is to publish " + held.port() + ", which " + held.service()
                                + " can give up only afterwards.")
                .withHint("Take it from " + held.service() + " and apply; then give it to " + taker + ".");
    }
}
