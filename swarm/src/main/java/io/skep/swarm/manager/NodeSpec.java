package io.skep.swarm.manager;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.SortedMap;

/**
 * The settings of a node: those in its host's {@code swarm} block, or those that a refresh observed.
 *
 * @param role {@link #MANAGER} or {@link #WORKER}; unset if there is no such node
 * @param exclusive whether to remove the node labels that the topology does not set
 */
public record NodeSpec(
        MaybeKnown<String> role,
        PartlyKnown<SortedMap<String, String>> labels,
        MaybeKnown<String> availability,
        MaybeKnown<String> advertiseAddr,
        MaybeKnown<String> listenAddr,
        MaybeKnown<String> dataPathAddr,
        MaybeKnown<Boolean> exclusive) {
    public static final String MANAGER = "manager";
    public static final String WORKER = "worker";

    /** The schema of a host's {@code swarm} block. */
    public static final Schema SCHEMA = Schema.of(
            required("role", new Type.OneOf(List.of(MANAGER, WORKER)), "The node's role in the swarm.")
                    .assumedIfUnknown(),
            defaulted(
                    "labels",
                    new Type.MapOf(new Type.Text(), /* shared= */ true),
                    Entries.NONE,
                    "Node labels, for use in placement constraints."),
            defaulted(
                    "availability",
                    new Type.OneOf(List.of("active", "pause", "drain")),
                    Values.text("active"),
                    "Whether the scheduler may place tasks on the node."),
            optional(
                            "advertise_addr",
                            new Type.Text(),
                            "The address that other nodes connect to: an IP address, or an interface or subnet (CIDR) of the host.")
                    .replacing(),
            optional(
                            "listen_addr",
                            new Type.Text(),
                            "A manager's listen address, in the format of advertise_addr plus a port, such as eth1:2377.")
                    .replacing(),
            optional("exclusive", new Type.Bool(), "Whether to remove node labels that the topology does not set.")
                    .assumedIfUnknown(),
            optional(
                            "data_path_addr",
                            new Type.Text(),
                            "The address for overlay (data path) traffic, in the format of advertise_addr.")
                    .replacing());

    private static final SpecReader<NodeSpec> READER = SpecReader.of(NodeSpec.class, SCHEMA);

    public static NodeSpec of(Entries spec) {
        return READER.read(spec);
    }

    /** Returns the node's settings in the topology. A node that is not in it is no manager. */
    public static NodeSpec desired(PlanContext context, Address node) {
        return of(context.spec(node).orElse(Entries.NONE));
    }

    /** Returns the nodes that are managers in the topology, in order. */
    public static List<Address> desiredManagers(PlanContext context) {
        return context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> desired(context, node).isManager())
                .toList();
    }

    public boolean isManager() {
        return role.is(MANAGER);
    }

    /** Returns whether the node sets any of the addresses with which it joins. */
    public boolean hasAddress() {
        return advertiseAddr.known().isPresent()
                || listenAddr.known().isPresent()
                || dataPathAddr.known().isPresent();
    }

    /** Returns whether the node takes tasks, or may turn out to. */
    public boolean isActive() {
        return availability.mayBe("active");
    }

    /**
     * Returns whether the availability is known to be {@code drain}. An unknown value does not
     * count, so that no plan drains a node that may turn out to be active.
     */
    public boolean isDrained() {
        return availability.is("drain");
    }
}
