package io.skep.cli.impact;

import io.skep.plans.core.diff.ObservedFingerprint;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Looks up what a plan says about a resource. */
final class PlanIndex {

    private static final String UNREACHABLE =
            ObservedFingerprint.of(new Observed.Unreachable(""), new SecretDigest(""));

    private final Plan plan;
    private final Map<Address, Change> changes = new HashMap<>();
    private final Set<String> managedLabels = new HashSet<>();
    private final Set<String> hostNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    PlanIndex(Plan plan) {
        this.plan = plan;
        plan.changes().forEach(change -> changes.put(change.address(), change));
        addresses("host").forEach(host -> hostNames.add(hostName(host)));
        for (String kind : List.of("node", "engine")) {
            addresses(kind)
                    .forEach(address -> Values.textMapOf(before(address), "labels")
                            .keySet()
                            .forEach(label -> managedLabels.add(kind + ".labels." + label)));
        }
    }

    Plan plan() {
        return plan;
    }

    List<Address> addresses(String kind) {
        return plan.changes().stream()
                .map(Change::address)
                .filter(address -> address.kind().equals(kind))
                .toList();
    }

    /** Returns whether the plan covers a resource. A targeted plan covers only some. */
    boolean covers(Address address) {
        return changes.containsKey(address);
    }

    Change change(Address address) {
        return changes.getOrDefault(address, new Change.NoOp(address));
    }

    /** Returns the attributes of a resource before the apply, or none if the plan does not know them. */
    Entries before(Address address) {
        return switch (change(address)) {
            case Change.Update update -> update.before();
            case Change.Replace replace -> replace.before();
            case Change.Delete delete -> delete.before();
            case Change.NoOp _ ->
                Optional.ofNullable(plan.desired().get(address))
                        .map(Resource::spec)
                        .orElse(Entries.NONE);
            case Change.Create _, Change.Forget _ -> Entries.NONE;
        };
    }

    boolean wasUnreachable(Address address) {
        return UNREACHABLE.equals(plan.fingerprints().get(address));
    }

    /** Returns whether the change to this host or engine stops a running engine for a while. */
    boolean interruptsEngine(Address address) {
        Change change = change(address);
        return EngineOutage.describe(change).isPresent()
                || (address.kind().equals(EngineOutage.ENGINE)
                        && change instanceof Change.Replace
                        && !(change(address.as("host")) instanceof Change.Replace));
    }

    /**
     * Returns those of the nodes on which a service may have tasks. A plan does not record where tasks run, so only
     * constraints on roles and on the topology's own labels and host names rule a node out.
     */
    List<Address> possibleNodes(Address service, Collection<Address> nodes) {
        List<String> decidable = Values.textsOf(before(service), "constraints").stream()
                .filter(text -> Constraint.parse(text).filter(this::isDecidable).isPresent())
                .toList();
        Placement placement = new Placement(decidable, List.of(), 0);
        return nodes.stream()
                .filter(node -> !before(node).entries().isEmpty())
                .filter(node -> decidable.isEmpty() || placement.mayAllow(toApiJson(node)))
                .toList();
    }

    private boolean isDecidable(Constraint constraint) {
        return constraint.key().equals("node.role")
                || managedLabels.contains(constraint.key())
                || (constraint.key().equals("node.hostname") && hostNames.contains(constraint.expected()));
    }

    private String hostName(Address host) {
        return Values.textOf(before(host), "name").orElse(host.label());
    }

    private ObjectNode toApiJson(Address node) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        ObjectNode spec = document.putObject("Spec")
                .put("Role", Values.textOf(before(node), "role").orElse(""));
        Values.textMapOf(before(node), "labels").forEach(spec.putObject("Labels")::put);
        ObjectNode description = document.putObject("Description").put("Hostname", hostName(node.as("host")));
        Values.textMapOf(before(node.as("engine")), "labels")
                .forEach(description.putObject("Engine").putObject("Labels")::put);
        return document;
    }

    /** Returns the step itself, or the one that it wraps if it destroys a deposed instance. */
    static Step unwrap(PlannedStep planned) {
        return planned.step() instanceof DeposedStep deposed ? deposed.step() : planned.step();
    }

    static boolean isManager(Entries node) {
        return Values.textOf(node, "role").equals(Optional.of(NodeDocument.MANAGER));
    }
}
