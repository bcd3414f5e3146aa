package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Cluster;
import java.util.ArrayList;
import java.util.List;

/** The hosts that {@code upgrade.canary} lists, each by name or by resource address. */
record Canaries(List<String> names) {

    static boolean matches(Address node, String name) {
        return node.label().equals(name) || node.host().toString().equals(name);
    }

    /** Returns an error for each name that matches no node of the swarm, or more than one. */
    List<Diagnostic> validate(PlanContext context) {
        String locationSuffix = context.location(Cluster.ADDRESS)
                .map(location -> " (" + location + ")")
                .orElse("");
        List<Diagnostic> errors = new ArrayList<>();
        for (String name : names) {
            List<String> hosts = context.desiredAddresses(Kinds.NODE).stream()
                    .filter(node -> matches(node, name))
                    .map(node -> node.host().toString())
                    .toList();
            if (hosts.isEmpty()) {
                errors.add(Diagnostic.error(
                                "Unknown canary host",
                                "upgrade.canary lists \"" + name + "\", but no host in the swarm has that name"
                                        + locationSuffix + ".")
                        .withHint("Use the name or address of a host that has a `swarm` block."));
            } else if (hosts.size() > 1) {
                errors.add(Diagnostic.error(
                                "Ambiguous canary host",
                                "upgrade.canary lists \"" + name + "\", which matches " + String.join(" and ", hosts)
                                        + locationSuffix + ".")
                        .withHint("Use the host's address as a string, such as " + hosts.getFirst() + "."));
            }
        }
        return errors;
    }
}
