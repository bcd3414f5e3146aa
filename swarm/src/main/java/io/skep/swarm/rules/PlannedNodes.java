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

    /** Returns the given nodes that may satisfy the placement constraints. */
    static List<Address> eligible(PlanContext context, Placement placement, Collection<Address> nodes) {
        return nodes.stream()
                .filter(node -> placement.mayAllow(toApiJson(context, node)))
                .toList();
    }

    /**
     * Returns what the plan knows about a node, in the format of the Engine API. Observed values take precedence over
     * those in the topology.
     */
    private static ObjectNode toApiJson(PlanContext context, Address node) {
        Entries settings = settings(context, node);
        Entries outputs = context.observed(node) instanceof Observed.Present present ? present.outputs() : Entries.NONE;
        ObjectNode document =
                EngineJson.object().put("ID", Values.textOf(outputs, "node_id").orElse(""));
        document.putObject("Status")
                .put("Addr", Values.textOf(outputs, "address").orElse(""));
        ObjectNode spec = document.putObject("Spec")
                .put("Role", Values.textOf(settings, "role").orElse(""));
        Values.textMapOf(settings, "labels").forEach(spec.putObject("Labels")::put);
        ObjectNode description = document.putObject("Description")
                .put("Hostname", Values.textOf(outputs, "hostname").orElse(node.label()));
        Values.textMapOf(settings(context, node.as("engine")), "labels")
                .forEach(description.putObject("Engine").putObject("Labels")::put);
        return document;
    }

    private static Entries settings(PlanContext context, Address address) {
        return context.observed(address) instanceof Observed.Present present
                ? present.values()
                : context.spec(address).orElse(Entries.NONE);
    }
}
