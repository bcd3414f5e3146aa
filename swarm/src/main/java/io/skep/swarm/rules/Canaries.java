package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.Cluster;
import java.util.ArrayList;
import java.util.List;

/** The hosts that {@code upgrade.canary} lists, each by name or by resource address. */
record Canaries(List<String> names) {

    static boolean matches(Address node, String name) {
        return node.label().equals(name) || node.as("host").toString().equals(name);
    }

    /** Returns an error for each name that matches no node of the swarm, or more than one. */
    List<Diagnostic> problems(PlanContext planned) {
        String place = planned.place(Cluster.ADDRESS)
                .map(written -> " (" + written + ")")
                .orElse("");
        List<Diagnostic> wrong = new ArrayList<>();
        for (String word : names) {
            List<String> hosts = planned.wanted("node").stream()
                    .filter(node -> matches(node, word))
                    .map(node -> node.as("host").toString())
                    .toList();
            if (hosts.isEmpty()) {
                wrong.add(Diagnostic.error(
                                "Unknown canary host",
                                "upgrade.canary lists \"" + word + "\", but no host in the swarm has that name" + place + ".")
                        .withHint("Use the name or address of a host that has a `swarm` block."));
            } else if (hosts.size() > 1) {
                wrong.add(Diagnostic.error(
                                "Ambiguous canary host",
                                "upgrade.canary lists \"" + word + "\", which matches " + String.join(" and ", hosts) + place + ".")
                        .withHint("Use the host's address as a string, such as " + hosts.getFirst() + "."));
            }
        }
        return wrong;
    }
}
