package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.RaftQuorum;
import io.skep.plans.text.Inspection;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.stream.Stream;

/** Rejects a swarm without a manager, and warns about an even number of managers. */
public final class ManagerCountCheck implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        if (hasRoleUnknownToEditor(context)) {
            return List.of();
        }
        List<Address> managers = List.copyOf(NodeSpec.desiredManagers(context));
        if (managers.isEmpty()) {
            return needsSwarm(context) ? List.of(noManager()) : List.of();
        }
        return managers.size() % 2 == 0 ? List.of(evenCount(managers)) : List.of();
    }

    /** The language server lacks the values of unset variables, so it cannot always count the managers. */
    private static boolean hasRoleUnknownToEditor(PlanContext context) {
        return Inspection.hasUnknowns()
                && context.desiredAddresses(Kinds.NODE).stream()
                        .anyMatch(node ->
                                NodeSpec.desired(context, node).role().known().isEmpty());
    }

    private static boolean needsSwarm(PlanContext context) {
        return Stream.of(Kinds.NODE, Kinds.SERVICE, Kinds.NETWORK, Kinds.SWARM)
                .anyMatch(kind -> !context.desiredAddresses(kind).isEmpty());
    }

    private static Diagnostic noManager() {
        return Diagnostic.error(
                        "The swarm has no manager",
                        "Nodes, networks and services need a swarm with at least one manager.")
                .withHint("Add swarm { role = \"manager\" } to a host block."
                        + " If -target or -exclude leaves out the managers of a new swarm, apply without it.");
    }

    private static Diagnostic evenCount(List<Address> managers) {
        int count = managers.size();
        List<Address> subjects =
                Stream.concat(Stream.of(Cluster.ADDRESS), managers.stream()).toList();
        String detail = "With " + count + " managers the swarm tolerates the loss of "
                + RaftQuorum.of(count).faultTolerance() + ", the same as with " + (count - 1) + ".";
        return ClusterWarnings.EVEN_MANAGER_COUNT
                .about(subjects, detail)
                .withHint("Use " + (count - 1) + " or " + (count + 1) + " managers.");
    }
}
