package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.Handover;
import io.skep.plans.order.NeedRule;
import io.skep.plans.order.RequiredOrder;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.network.rules.PlannedSubnets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Removes a service before another one is created under its name, and a network before another one is created on its
 * subnet. The swarm accepts neither while the first exists.
 */
public final class FreeNamesAndSubnets implements NeedRule {

    @Override
    public List<Diagnostic> require(RequiredOrder order, PlanContext context) {
        Handover.of(
                        order,
                        context,
                        context.addresses(Kinds.SERVICE),
                        (service, _) -> Set.of(ObjectNames.dockerName(service)))
                .forEach(handover -> order.require(handover.taking(), handover.release()));
        List<Diagnostic> errors = new ArrayList<>();
        for (Address network : context.addresses(Kinds.NETWORK)) {
            if (context.change(network) instanceof Change.Delete removal && holdsSubnets(removal, context)) {
                errors.addAll(freeSubnets(order, context, removal));
            }
        }
        return errors;
    }

    /** A deposed network goes only after its own successor exists, so {@link SwarmHandovers} merely prefers its removal. */
    private static boolean holdsSubnets(Change.Delete removal, PlanContext context) {
        return !removal.address().isDeposed()
                && context.observed(removal.address()) instanceof Observed.Present
                && PlannedSubnets.areAllocatedBySwarm(removal.before());
    }

    private static List<Diagnostic> freeSubnets(RequiredOrder order, PlanContext context, Change.Delete removal) {
        List<Diagnostic> errors = new ArrayList<>();
        Node removed = order.steps(removal.address()).getLast();
        for (Address heir : SwarmHandovers.heirsOfSubnets(context, removal)) {
            List<Node> steps = order.steps(heir);
            if (!steps.isEmpty() && !order.require(steps.getLast(), removed)) {
                errors.add(Diagnostic.error(
                                "Subnet is still in use",
                                context.describe(heir) + " needs a subnet of " + removal.address()
                                        + ", which cannot be removed until its users have moved to the new network.")
                        .withHint("Give " + heir + " another subnet, or none. Or take the services off "
                                + removal.address() + " and remove it, apply, and then add " + heir + "."));
            }
        }
        return errors;
    }
}
