package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.WarningType;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns about a network, secret or config that a service names and the topology does not declare. It may exist outside
 * skep, so the rule warns only if the swarm is new, or if a newly attached network has a name similar to a declared one.
 */
public final class UndeclaredObjects implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<String> declaredNames = context.desiredAddresses(Kinds.NETWORK).stream()
                .map(ObjectNames::dockerName)
                .toList();
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            ServiceSpec spec = ServiceSpec.of(context.spec(service).orElse(Entries.NONE));
            List<Address> attached = context.observed(service) instanceof Observed.Present present
                    ? ServiceSpec.of(present.values()).networks()
                    : List.of();
            for (Address network : spec.networks()) {
                if (!attached.contains(network) && !declaredNames.contains(ObjectNames.dockerName(network))) {
                    networkHint(context, network, declaredNames)
                            .ifPresent(hint -> warnings.add(networkWarning(context, service, network)
                                    .withHint(hint)
                                    .with(Trigger.ANY_CHANGE)));
                }
            }
            if (isSwarmNew(context)) {
                spec.contents().stream()
                        .filter(content ->
                                !context.desiredAddresses(content.kind()).contains(content))
                        .forEach(content -> warnings.add(
                                contentWarning(context, service, content).with(Trigger.ANY_CHANGE)));
            }
        }
        return warnings;
    }

    /** Returns what to do about an undeclared network, or empty if there is no reason to doubt that it exists. */
    private static Optional<String> networkHint(PlanContext context, Address network, List<String> declaredNames) {
        String name = ObjectNames.dockerName(network);
        Optional<String> spelling = NameSuggester.hint(name, declaredNames);
        if (spelling.isEmpty() && isSwarmNew(context) && !NetworkType.isPredefined(network)) {
            return Optional.of(
                    "Declare it with `network " + HclLiterals.string(name) + " {}`, or create it in the swarm first.");
        }
        return spelling;
    }

    private static Diagnostic networkWarning(PlanContext context, Address service, Address network) {
        boolean cannotExist = isSwarmNew(context) && !NetworkType.isPredefined(network);
        WarningType type = cannotExist ? ClusterWarnings.NETWORK_MISSING : ClusterWarnings.NETWORK_NOT_DECLARED;
        return type.about(
                service,
                context.describe(service) + " is attached to \"" + ObjectNames.dockerName(network)
                        + "\", which must already exist in the swarm.");
    }

    private static boolean isSwarmNew(PlanContext context) {
        return context.addresses(Kinds.SWARM).stream()
                        .anyMatch(swarm -> context.change(swarm) instanceof Change.Create create && !create.resumed())
                && context.addresses(Kinds.NODE).stream().noneMatch(context::isStored);
    }

    private static Diagnostic contentWarning(PlanContext context, Address service, Address content) {
        String name = ObjectNames.dockerName(content);
        String detail = context.describe(service) + " uses the " + content.kind() + " \"" + name
                + "\", which the topology does not declare and a new swarm does not have.";
        return ServiceWarnings.SECRET_OR_CONFIG_MISSING
                .about(service, detail)
                .withHint("Declare it with `" + content.kind() + " " + HclLiterals.string(name)
                        + " { value = ... }`. In a Compose file, `file:` can take the place of `external: true`.");
    }
}
