package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.Cluster;
import java.util.ArrayList;
import java.util.List;

/** The hosts that {@code upgrade.canary} names, each by its name or its address. */
record Canaries(List<String> names) {

    static boolean matches(Address node, String name) {
        return node.label().equals(name) || node.as("host").toString().equals(name);
    }

    /** An error for each name that matches no node of the swarm, or more than one. */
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
                                "No such canary",
                                "upgrade.canary names \"" + word + "\", and no host of the swarm is called so" + place
                                        + ".")
                        .withHint("Write the name or the address of a host that has a block swarm."));
            } else if (hosts.size() > 1) {
                wrong.add(Diagnostic.error(
                                "More than one canary of this name",
                                "upgrade.canary names \"" + word + "\", and so are called "
                                        + String.join(" and ", hosts) + place + ".")
                        .withHint("Write the address of the host, such as " + hosts.getFirst() + ", as a text."));
            }
        }
        return wrong;
    }
}
