package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.HostMentions;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about a new or changed service that seems to connect to another one by name, although the two share no network.
 * Unlike Compose, {@code service} blocks get no network by default. Sensitive values are not searched, so that the
 * warning says nothing about them.
 */
public final class SeparatedServices implements PlanCheck {
    @Override
    public List<Diagnostic> check(PlanContext context) {
        Map<String, Address> servicesByName = new HashMap<>();
        context.desiredAddresses(Kinds.SERVICE)
                .forEach(service -> servicesByName.put(ObjectNames.dockerName(service), service));
        // DNS may well resolve the name of a machine.
        context.desiredAddresses(Kinds.HOST).forEach(host -> servicesByName.remove(host.label()));
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address client : context.desiredAddresses(Kinds.SERVICE)) {
            Optional<Entries> spec = context.spec(client);
            if (context.change(client) instanceof Change.NoOp || spec.isEmpty()) {
                continue;
            }
            HostMentions.inService(spec.get(), SeparatedServices::plainTexts)
                    .distinct()
                    .flatMap(name -> Stream.ofNullable(servicesByName.get(name)))
                    .filter(server -> !server.equals(client) && !mayResolve(context, client, server))
                    .forEach(server -> warnings.add(warning(context, client, server)));
        }
        return warnings;
    }

    private static Stream<String> plainTexts(Value value) {
        // What is reported is the name of a service, which plans show anyway.
        return OpaqueValues.leaves(value)
                .map(leaf -> OutsideSecrets.isOutside(leaf) ? OpaqueValues.reveal(leaf) : leaf)
                .flatMap(leaf -> leaf instanceof Value.Text(String text) ? Stream.of(text) : Stream.empty());
    }

    /**
     * Returns whether the client may be able to resolve the server's name: it shares a network with the server or with
     * a service that has that name as an alias, or skep cannot tell.
     */
    private static boolean mayResolve(PlanContext context, Address client, Address server) {
        if (hasUnknownNames(context, client) || hasUnknownNetworks(context, server)) {
            return true;
        }
        List<Address> networks = specOf(context, client).networks();
        String name = ObjectNames.dockerName(server);
        return context.desiredAddresses(Kinds.SERVICE).stream()
                .filter(other -> other.equals(server) || hasAlias(specOf(context, other), name))
                .anyMatch(other ->
                        !Collections.disjoint(networks, specOf(context, other).networks()));
    }

    /** Returns whether a service has its own entries in /etc/hosts, or a network whose members skep does not know. */
    private static boolean hasUnknownNames(PlanContext context, Address service) {
        return hasUnknownNetworks(context, service)
                || OpaqueValues.leaves(
                                context.spec(service).orElse(Entries.NONE).get("hosts"))
                        .anyMatch(leaf -> !(leaf instanceof Value.Nothing))
                || !context.desiredAddresses(Kinds.NETWORK)
                        .containsAll(specOf(context, service).networks());
    }

    private static boolean hasUnknownNetworks(PlanContext context, Address service) {
        Entries spec = context.spec(service).orElse(Entries.NONE);
        return Stream.of("networks", "network").map(spec::get).anyMatch(OpaqueValues::containsUnknown);
    }

    private static boolean hasAlias(ServiceSpec service, String name) {
        return service.attachments().stream()
                .anyMatch(attachment -> attachment.aliases().known().contains(name));
    }

    private static ServiceSpec specOf(PlanContext context, Address service) {
        return ServiceSpec.of(context.spec(service).orElse(Entries.NONE));
    }

    private static Diagnostic warning(PlanContext context, Address client, Address server) {
        return ClusterWarnings.NO_SHARED_NETWORK
                .about(
                        List.of(client, server),
                        context.describe(client) + " seems to connect to \"" + ObjectNames.dockerName(server)
                                + "\", but shares no network with " + server + ", so that name does not resolve.")
                .withHint(
                        "Attach both to one network: declare `network \"app\" {}`, and add `networks = [network.app]` to each.");
    }
}
