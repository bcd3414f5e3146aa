package io.skep.swarm.impact;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.service.AwaitedTasks;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains why no node will meet a service's constraints, by showing what the nodes have instead. For example: "no node
 * meets node.labels.disk == ssd; the nodes' labels are disk=hdd".
 */
record UnmetConstraints(PlannedSwarm swarm) {
    private static final int MAX_NAMES = 5;
    private static final String LABEL_PREFIX = "node.labels.";
    private static final String HINT = "Change its constraints, or give a node what they ask for.";

    /** Returns the warning for a service of the topology, if every node is known to break its constraints. */
    Optional<Diagnostic> warning(Address address, ServiceSpec service) {
        // A declared volume has checks of its own.
        Placement placement = swarm.expectedPlacementOf(service)
                .retaining(constraint -> !constraint.key().contains(LocalVolumeSpec.gate("")));
        if (!service.hasLastingTasks()
                || nodes().findAny().isEmpty()
                || nodes().anyMatch(placement::satisfiesConstraints)) {
            return Optional.empty();
        }
        boolean sensitive = OpaqueValues.containsSecret(service.rawConstraints());
        Optional<Constraint> unmet = placement.constraints().stream()
                .filter(constraint -> !sensitive && nodes().noneMatch(constraint::mayMatch))
                .findFirst();
        String cause = unmet.map(this::explain).orElse("no node meets all of its constraints");
        return Optional.of(ServiceWarnings.NO_SUITABLE_NODE
                .about(address, swarm.context().describe(address) + " can run nowhere: " + cause + ".")
                .withHint(unmet.map(UnmetConstraints::advice).orElse(HINT))
                .with(AwaitedTasks.REPLICAS));
    }

    /** The user may not have written the constraint, because a stack's {@code adapt} block adds some. */
    private static String advice(Constraint unmet) {
        if (unmet.isAboutHostname()) {
            return "To place it on a host whatever that server calls itself, set host = host.NAME in place of the constraint.";
        }
        if (unmet.mustEqual() && unmet.key().startsWith(LABEL_PREFIX)) {
            String key = HclLiterals.key(unmet.key().substring(LABEL_PREFIX.length()));
            return "Add `labels = { " + key + " = " + HclLiterals.string(unmet.expected())
                    + " }` to the swarm block of a host that should run it, or change its constraints.";
        }
        return HINT;
    }

    private String explain(Constraint constraint) {
        if (constraint.mustEqual() && constraint.isAboutHostname()) {
            return "no node has the hostname " + constraint.expected() + "; " + hostnames(constraint.expected());
        }
        boolean aboutLabel = constraint.key().toLowerCase(Locale.ROOT).startsWith(LABEL_PREFIX);
        return "no node meets " + constraint + (aboutLabel && !hasSensitiveNode() ? "; " + labels() : "");
    }

    /**
     * Says what the nodes' hostnames are. If the constraint has the name of a host in the topology, the user probably
     * means that host, so only its hostname is shown.
     */
    private String hostnames(String expected) {
        List<PlannedNode> remaining =
                swarm.nodes().stream().filter(node -> node.after().isPresent()).toList();
        List<String> all = remaining.stream().map(this::describeHostname).toList();
        return remaining.stream()
                .filter(node -> nameOf(node).equalsIgnoreCase(expected))
                .findFirst()
                .map(node -> "host " + nameOf(node) + " calls itself " + hostnameOf(node))
                .orElse("the nodes call themselves " + Wording.list(all, MAX_NAMES));
    }

    private String describeHostname(PlannedNode node) {
        return hostnameOf(node) + (hostnameOf(node).equals(nameOf(node)) ? "" : " (" + nameOf(node) + ")");
    }

    private String nameOf(PlannedNode node) {
        return swarm.context()
                .spec(node.address().host())
                .flatMap(host -> HostOutputs.of(host).name())
                .orElse(node.address().label());
    }

    private static String hostnameOf(PlannedNode node) {
        return node.after().orElseThrow().displayName();
    }

    private String labels() {
        List<String> labels = nodes().flatMap(node -> node.labels().properties().stream())
                .filter(label -> !label.getKey().startsWith(OwnerLabels.PREFIX))
                .map(label -> label.getKey() + "=" + label.getValue().asString("?"))
                .distinct()
                .sorted()
                .toList();
        return labels.isEmpty()
                ? "the nodes have no labels"
                : "the nodes' labels are " + Wording.list(labels, MAX_NAMES);
    }

    private boolean hasSensitiveNode() {
        return swarm.nodes().stream()
                .flatMap(node -> swarm.context().spec(node.address()).stream())
                .anyMatch(OpaqueValues::containsSecret);
    }

    private Stream<NodeView> nodes() {
        return swarm.nodes().stream().flatMap(node -> node.after().stream());
    }
}
