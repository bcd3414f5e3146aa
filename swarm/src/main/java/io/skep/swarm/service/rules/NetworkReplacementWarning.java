package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Warns when a network must be destroyed before its replacement is created. The warning lists the services that stop in
 * the meantime and says how to avoid the downtime.
 */
public final class NetworkReplacementWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address network : context.desiredAddresses(Kinds.NETWORK)) {
            if (context.change(network) instanceof Change.Replace replace && !replace.createBeforeDestroy()) {
                warning(context, replace).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static Optional<Diagnostic> warning(PlanContext context, Change.Replace replace) {
        String stoppedServices = context.desiredAddresses(Kinds.SERVICE).stream()
                .filter(service -> context.change(service) instanceof Change.Replace)
                .filter(service -> context.spec(service).stream()
                        .anyMatch(spec -> ServiceSpec.of(spec).networks().contains(replace.address())))
                .map(Address::toString)
                .collect(Collectors.joining(", "));
        Optional<String> reason =
                new NetworkType().coexistenceConflict(replace.address(), replace.before(), replace.after());
        if (stoppedServices.isEmpty() || reason.isEmpty()) {
            return Optional.empty();
        }
        String detail = replace.address() + " is replaced, and the old network must be destroyed first: " + reason.get()
                + ". These services stop in the meantime: " + stoppedServices + ".";
        return Optional.of(ClusterWarnings.NETWORK_REPLACED_IN_USE
                .about(replace.address(), detail)
                .withHint(
                        "Use a different subnet, or none, to move the services to the new network without downtime."));
    }
}
