package io.skep.swarm.service.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.NeedRule;
import io.skep.plans.order.RequiredOrder;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.UpdateService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ensures that each routing mesh port belongs to only one service. The rule rejects a plan in which two services
 * publish the same port, which the swarm fails to detect if the requests arrive concurrently. A service that takes over
 * a port waits until the port is released. Services may share a port if all of them publish it in host mode.
 *
 * <p>Source: {@code checkPortConflicts} in SwarmKit's manager/controlapi/service.go.
 */
public final class DistinctPorts implements NeedRule {

    /** A service's claim to a published port, such as {@code 80/tcp}. */
    private record PortClaim(Address service, String port, boolean ingress) {

        boolean conflictsWith(PortClaim other) {
            return !service.equals(other.service) && (ingress || other.ingress);
        }
    }

    @Override
    public List<Diagnostic> require(RequiredOrder order, PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        Map<String, List<PortClaim>> claimsByPort = new HashMap<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            boolean isCreatedOrUpdated = !createOrUpdateSteps(order, service).isEmpty();
            // A service that the plan leaves alone, for example because of -target, keeps the ports that it has now.
            Entries valuesAfterApply = isCreatedOrUpdated
                    ? context.spec(service).orElse(Entries.NONE)
                    : context.observed(service).valuesOrNone();
            for (PortClaim claim : claims(service, valuesAfterApply)) {
                List<PortClaim> others = claimsByPort.computeIfAbsent(claim.port(), _ -> new ArrayList<>());
                // A conflict between two unchanged services is tolerated, because this plan does not cause it.
                Optional<PortClaim> conflicting = others.stream()
                        .filter(claim::conflictsWith)
                        .filter(other -> isCreatedOrUpdated
                                || !createOrUpdateSteps(order, other.service()).isEmpty())
                        .findFirst();
                if (conflicting.isPresent()) {
                    errors.add(duplicatePortError(context, conflicting.get(), claim));
                }
                others.add(claim);
            }
        }
        return errors.isEmpty() ? orderHandovers(order, context, claimsByPort) : errors;
    }

    /**
     * Makes each service that takes over a port wait for the step that releases the port. Returns an error for each
     * handover that cannot be ordered that way.
     */
    private static List<Diagnostic> orderHandovers(
            RequiredOrder order, PlanContext context, Map<String, List<PortClaim>> claimsByPort) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Node releasingStep : order.steps()) {
            Address service = releasingStep.step().address();
            if (releasingStep.removesService() || releasingStep.step() instanceof UpdateService) {
                for (PortClaim held : claims(service, context.observed(service).valuesOrNone())) {
                    for (Node claimingStep : claimingSteps(order, held, claimsByPort)) {
                        if (!order.require(/* later= */ claimingStep, /* earlier= */ releasingStep)) {
                            errors.add(portInUseError(
                                    context, held, claimingStep.step().address()));
                        }
                    }
                }
            }
        }
        return errors;
    }

    private static List<Node> claimingSteps(
            RequiredOrder order, PortClaim held, Map<String, List<PortClaim>> claimsByPort) {
        return claimsByPort.getOrDefault(held.port(), List.of()).stream()
                .filter(held::conflictsWith)
                .flatMap(claim -> createOrUpdateSteps(order, claim.service()).stream())
                .toList();
    }

    /** Returns the steps that create or update a service, or none if the plan leaves it unchanged. */
    private static List<Node> createOrUpdateSteps(RequiredOrder order, Address service) {
        return order.steps(service).stream()
                .filter(node -> node.step() instanceof CreateService || node.step() instanceof UpdateService)
                .toList();
    }

    /** Returns the ports that a service publishes, except those with a sensitive or unknown value. */
    private static List<PortClaim> claims(Address service, Entries spec) {
        List<PortClaim> claims = new ArrayList<>();
        for (Value item : Values.itemsOf(spec, "port")) {
            if (item instanceof Entries port
                    && port.get("published") instanceof Value.Numeric published
                    && published.number().signum() > 0
                    && port.get("protocol") instanceof Value.Text(String protocol)
                    && port.get("mode") instanceof Value.Text(String mode)) {
                claims.add(new PortClaim(
                        service, published.number().longValue() + "/" + protocol, mode.equals("ingress")));
            }
        }
        return claims;
    }

    private static Diagnostic duplicatePortError(PlanContext context, PortClaim first, PortClaim second) {
        return Diagnostic.error(
                        "Duplicate published port",
                        context.describe(first.service()) + " and " + context.describe(second.service())
                                + " both publish " + first.port() + ".")
                .withHint(
                        context.isPartial()
                                ? "Change the port of one of the services, and do not leave that one out with -target or -exclude."
                                : "Change the port of one of the services.");
    }

    private static Diagnostic portInUseError(PlanContext context, PortClaim held, Address claimant) {
        return Diagnostic.error(
                        "Published port is still in use",
                        context.describe(claimant) + " needs to publish " + held.port() + ", but " + held.service()
                                + " cannot release that port until later in the plan.")
                .withHint("Remove the port from " + held.service() + " and apply. Then add it to " + claimant + ".");
    }
}
