package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Warns before a plan separates a service from the data in its local volumes: by moving a task to another node, or by
 * removing a host. A plan does not know which nodes have run a service's tasks, so the rule assumes that every node
 * allowed by the service's constraints holds data.
 */
public final class StrandedVolumeWarning implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        SortedSet<Address> drained = Ordering.addressesWith(graph, DrainForUpgrade.class);
        drained.addAll(Ordering.addressesWith(graph, DrainNode.class));
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : drained.isEmpty() ? List.<Address>of() : context.desiredAddresses("service")) {
            if (context.observed(service) instanceof Observed.Present running) {
                warning(context, service, running.values(), drained).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static Optional<Diagnostic> warning(
            PlanContext context, Address service, Entries running, SortedSet<Address> drained) {
        LocalVolumes volumes = LocalVolumes.of(running);
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        Placement placement = new Placement(Values.textsOf(running, "constraints"), List.of(), 0);
        List<Address> affected = PlannedNodes.eligible(context, placement, drained);
        List<Address> removed = affected.stream()
                .filter(node -> destroysHost(context.change(node.as("host"))))
                .toList();
        if (!removed.isEmpty()) {
            return Optional.of(Diagnostic.warning(
                            "A volume's data may be lost",
                            "This plan removes or replaces " + formatNames(removed) + ". " + context.describe(service)
                                    + " uses " + volumes + ", and loses whatever it has stored there.")
                    .withHint("Back up that data before you apply."));
        }
        SortedSet<Address> nodes = new TreeSet<>(context.desiredAddresses("node"));
        nodes.addAll(drained);
        boolean mayMove = Values.textOf(running, "mode").orElse("replicated").equals("replicated")
                && !affected.isEmpty()
                && PlannedNodes.eligible(context, placement, nodes).size() > 1;
        return mayMove
                ? Optional.of(volumes.leftBehindWarning(
                        context.describe(service), "This plan drains " + formatNames(affected) + "."))
                : Optional.empty();
    }

    private static boolean destroysHost(Change host) {
        return host instanceof Change.Delete || host instanceof Change.Replace;
    }

    private static String formatNames(List<Address> nodes) {
        int maxShown = 5;
        String listed = nodes.stream().limit(maxShown).map(Address::label).collect(Collectors.joining(", "));
        return nodes.size() <= maxShown ? listed : listed + " and " + (nodes.size() - maxShown) + " more";
    }
}
