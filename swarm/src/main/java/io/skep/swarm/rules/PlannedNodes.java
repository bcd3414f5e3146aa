package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.service.placement.Placement;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Evaluates placement constraints against the nodes of a plan. */
final class PlannedNodes {
    private PlannedNodes() {}

    /** Those of the nodes that the constraints may allow. */
    static List<Address> allowed(PlanContext planned, Placement placing, Collection<Address> nodes) {
        return nodes.stream()
                .filter(node -> placing.mayAllow(document(planned, node)))
                .toList();
    }

    /** What a plan knows of a node, in the form of the Engine API. Observed values come first, then those of the topology. */
    private static ObjectNode document(PlanContext planned, Address node) {
        Entries settings = settings(planned, node);
        Entries outputs = planned.seen(node) instanceof Observed.Present present ? present.outputs() : Entries.NONE;
        ObjectNode document =
                EngineJson.object().put("ID", Values.textOf(outputs, "node_id").orElse(""));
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

    private static Entries settings(PlanContext planned, Address address) {
        return planned.seen(address) instanceof Observed.Present present
                ? present.values()
                : planned.spec(address).orElse(Entries.NONE);
    }
}
