package io.skep.swarm.rules;

import io.skep.plans.plan.OrderRule;
import io.skep.plans.plan.StepGraph;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Change;
import io.skep.plans.resource.Planned;
import io.skep.plans.resource.Seen;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.Json;
import io.skep.swarm.node.DrainNode;
import io.skep.swarm.node.MakeWay;
import io.skep.swarm.service.LocalVolumes;
import io.skep.swarm.service.Placing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Warns before a plan separates a service from the data in its local volumes: by moving a task to another node, or by removing a host. A plan does not
 * know which nodes have held a service's tasks, so every node that the service's constraints allow counts.
 */
public final class VolumesStayBehind implements OrderRule {

    @Override
    public String name() {
        return "VolumesStayBehind";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, Planned planned) {
        SortedSet<Address> drained = Orders.having(graph, MakeWay.class);
        drained.addAll(Orders.having(graph, DrainNode.class));
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : drained.isEmpty() ? List.<Address>of() : planned.wanted("service")) {
            if (planned.seen(service) instanceof Seen.Present running) {
                warning(planned, service, running.values(), drained).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    private static Optional<Diagnostic> warning(
            Planned planned, Address service, Entries running, SortedSet<Address> drained) {
        LocalVolumes volumes = LocalVolumes.of(running);
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        Placing placing = new Placing(Values.textsOf(running, "constraints"), List.of(), 0);
        List<Address> affected = allowed(planned, placing, drained);
        List<Address> removed = affected.stream()
                .filter(node -> losesItsHost(planned.change(node.as("host"))))
                .toList();
        if (!removed.isEmpty()) {
            return Optional.of(Diagnostic.warning(
                            "A volume's data may be lost",
                            "This plan removes or replaces " + names(removed) + ". " + planned.told(service) + " uses "
                                    + volumes + ", and loses whatever it has stored there.")
                    .withHint("Back up that data before you apply."));
        }
        SortedSet<Address> nodes = new TreeSet<>(planned.wanted("node"));
        nodes.addAll(drained);
        boolean moves = Values.textOf(running, "mode").orElse("replicated").equals("replicated")
                && !affected.isEmpty()
                && allowed(planned, placing, nodes).size() > 1;
        return moves
                ? Optional.of(volumes.leftBehind(planned.told(service), "This plan drains " + names(affected) + "."))
                : Optional.empty();
    }

    private static boolean losesItsHost(Change host) {
        return host instanceof Change.Delete || host instanceof Change.Replace;
    }

    private static List<Address> allowed(Planned planned, Placing placing, Collection<Address> nodes) {
        return nodes.stream()
                .filter(node -> placing.mayAllow(document(planned, node)))
                .toList();
    }

    /** What a plan knows of a node, in the form of the Engine API. Observed values come first, then those of the topology. */
    private static ObjectNode document(Planned planned, Address node) {
        Entries settings = settings(planned, node);
        Entries outputs = planned.seen(node) instanceof Seen.Present present ? present.outputs() : Entries.NONE;
        ObjectNode document =
                Json.object().put("ID", Values.textOf(outputs, "node_id").orElse(""));
        document.putObject("Status")
                .put("Addr", Values.textOf(outputs, "address").orElse(""));
        ObjectNode spec = document.putObject("Spec")
                .put("Role", Values.textOf(settings, "role").orElse(""));
        Values.textMapOf(settings, "labels").forEach(spec.putObject("Labels")::put);
        ObjectNode description = document.putObject("Description")
                .put("Hostname", Values.textOf(outputs, "hostname").orElse(node.label()));
        Values.textMapOf(settings(planned, node.as("engine")), "labels")
                .forEach(description.putObject("Engine").putObject("Labels")::put);
        return document;
    }

    private static Entries settings(Planned planned, Address address) {
        return planned.seen(address) instanceof Seen.Present present
                ? present.values()
                : planned.spec(address).orElse(Entries.NONE);
    }

    private static String names(List<Address> nodes) {
        int shown = 5;
        String first = nodes.stream().limit(shown).map(Address::label).collect(Collectors.joining(", "));
        return nodes.size() <= shown ? first : first + " and " + (nodes.size() - shown) + " more";
    }
}
