package io.skep.swarm.node.outage;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.manager.settings.UpgradePolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * The hosts that {@code upgrade.canary} lists. A rolling change takes each of them out of service alone, in the order
 * of the list and before all other nodes. A bad upgrade therefore fails on a canary first.
 */
record Canaries(PlanContext context) {

    /** Returns a node's position in the list, or the list's length if it is no canary. */
    int rank(Address node) {
        return (int) names().stream().takeWhile(name -> !matches(node, name)).count();
    }

    boolean includes(Address node) {
        return rank(node) < names().size();
    }

    private List<String> names() {
        return context.once(
                        UpgradePolicy.class, () -> SwarmSpec.desired(context).upgrade())
                .canary();
    }

    /** Returns whether an entry of {@code upgrade.canary}, which is a name or an address, means the node. */
    private static boolean matches(Address node, String name) {
        return node.label().equals(name) || node.host().toString().equals(name);
    }

    /** Returns an error for each canary that matches no node of the swarm, or more than one. */
    List<Diagnostic> validate() {
        String locationSuffix = context.location(Cluster.ADDRESS)
                .map(location -> " (" + location + ")")
                .orElse("");
        List<Diagnostic> errors = new ArrayList<>();
        for (String name : names()) {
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
