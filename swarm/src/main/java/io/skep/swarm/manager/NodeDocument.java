package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Converts the Engine API's node object to the node resource's attributes and outputs. */
public final class NodeDocument {

    /** The attribute that is true if both the host's engine and the managers report the node as a member. */
    public static final String JOINED = "joined";

    public static final String LOCKED = "locked";
    public static final String EXCLUSIVE = "exclusive";
    /** The attribute that lists the labels which the topology does not set. Only an exclusive node has it. */
    public static final String OTHER_LABELS = "other_labels";
    /** The attribute that holds an address which a manager still advertises but no longer has. */
    public static final String STALE_ADDRESS = "former_address";

    /** An observed value that a node has only if its host was given up, and answers again. */
    public static final String FENCED = "fenced";
    /** The observed value that is true if the host is a manager of a second swarm with this swarm's ID. */
    public static final String SECOND_SWARM = "second_swarm";

    /**
     * The node label that holds the host's name. A node gets the label when a service is first pinned to its host. The
     * node keeps it after the service moves to another host, so that the service can still be rolled back.
     */
    public static final String HOST_LABEL = "io.skep.host";

    /** The start of the constraint that pins a service to a host. The host's name follows it. */
    public static final String HOST_CONSTRAINT = "node.labels." + HOST_LABEL + "==";

    /**
     * The start of the label that the nodes in a service's {@code on_hosts} share. Each set of hosts has a label of its
     * own, which the nodes keep like {@link #HOST_LABEL}.
     */
    public static final String HOST_SET_LABEL = "io.skep.hosts.";

    private NodeDocument() {}

    /** Returns whether a label is one by which services are pinned to hosts. */
    public static boolean isHostLabel(String key) {
        return key.equals(HOST_LABEL) || key.startsWith(HOST_SET_LABEL);
    }

    /** Returns a node's ID from the state. */
    public static Optional<String> storedId(ReadContext context, Address node) {
        return NodeOutputs.stored(context, node).nodeId();
    }

    /** Returns a node's ID from the state, or throws an error that names the node. */
    public static String requiredId(ReadContext context, Address node) throws RemoteException {
        return storedId(context, node)
                .orElseThrow(() ->
                        new RemoteException(node.label() + ": the node ID is not known yet", /* retryable= */ false));
    }

    /** Returns the node's attributes under their names in the spec. */
    public static Entries observedValues(NodeView entry, boolean joined, boolean locked, RefreshTarget target) {
        Entries reference = target.spec();
        ObservedValues values = settings(entry);
        Entries labels = OwnerLabels.userLabels(entry.labels());
        for (String key : entry.labels().propertyNames()) {
            if (isHostLabel(key) && managesLabel(target, key)) {
                labels = labels.with(key, Values.text(entry.labels().path(key).asString("")));
            }
        }
        values.put("labels", labels);
        if (locked
                || mayBeLocked(target.desired().orElse(Entries.NONE))
                || mayBeLocked(target.stored().orElse(Entries.NONE))) {
            values.put(LOCKED, Values.bool(locked));
        }
        if (NodeSpec.of(target.desired().orElse(reference)).exclusive().is(true)) {
            values.put(OTHER_LABELS, Values.texts(unmanagedLabels(entry.labels(), target)));
        }
        // The API reports neither the configured addresses nor "exclusive", so both are copied from the spec. The
        // addresses matter only when the node joins.
        NodeAddresses.addressAttributes(reference).entries().forEach(values::put);
        return values.put(EXCLUSIVE, reference.get(EXCLUSIVE))
                .put(JOINED, Values.bool(joined))
                .entries();
    }

    private static boolean managesLabel(RefreshTarget target, String key) {
        return Stream.of(target.desired(), target.stored())
                .flatMap(Optional::stream)
                .anyMatch(spec -> NodeSpec.of(spec).labels().known().containsKey(key));
    }

    /** Returns whether the spec is that of a manager in a swarm whose autolock setting the topology manages. */
    public static boolean mayBeLocked(Entries spec) {
        return spec.entries().containsKey(LOCKED);
    }

    /** Returns the keys of the labels that are in neither the desired nor the stored spec. */
    private static List<String> unmanagedLabels(JsonNode labels, RefreshTarget target) {
        TreeSet<String> keys =
                new TreeSet<>(OwnerLabels.userLabels(labels).entries().keySet());
        Stream.of(target.desired(), target.stored())
                .flatMap(Optional::stream)
                .forEach(spec ->
                        keys.removeAll(NodeSpec.of(spec).labels().known().keySet()));
        return List.copyOf(keys);
    }

    /** Returns a node's IP address. A leader may report its own as 0.0.0.0, and the other nodes use its Raft address. */
    public static String addressOf(NodeView entry) {
        return entry.address().isEmpty() || entry.address().equals("0.0.0.0") ? entry.raftIp() : entry.address();
    }

    /** Returns the outputs to store for a node. */
    public static Entries outputs(NodeView entry) {
        return new ObservedValues()
                .put(NodeOutputs.NODE_ID, text(entry.id()))
                .put("role", text(entry.role()))
                .put("address", Values.text(addressOf(entry)))
                .put("hostname", text(entry.hostname()))
                .entries();
    }

    /** Returns the managers' entry for a node in the state, or empty if the node or its swarm no longer exists. */
    public static Optional<NodeView> findEntry(ApplyContext context, Address node)
            throws RemoteException, InterruptedException {
        Optional<String> id = storedId(context, node);
        return id.isEmpty() || Managers.hasNoSwarm(context)
                ? Optional.empty()
                : Managers.execute(context, manager -> manager.findNode(id.get()));
    }

    /**
     * Waits until the managers' entry for a node meets a condition, and returns the node's outputs.
     *
     * @param failure names the host and what did not happen
     */
    public static Entries await(
            ApplyContext context, String id, Duration timeout, String failure, Predicate<NodeView> awaited)
            throws RemoteException, InterruptedException {
        return outputs(context.poll(
                timeout,
                failure,
                () -> Managers.executeOnce(context, manager -> manager.findNode(id))
                        .orElseThrow(() ->
                                new RemoteException("the managers do not list the node " + id, /* retryable= */ true)),
                awaited,
                NodeView::describe));
    }

    /** Returns a running node as the {@code swarm} block of its host. */
    public static AdoptedResource toResource(NodeView entry, Address host) {
        return new AdoptedResource(
                host.node(),
                NodeSpec.SCHEMA,
                new NonDefaultValues(Map.of())
                        .filter(NodeSpec.SCHEMA, settings(entry).entries()),
                entry.id(),
                entry.name().isEmpty()
                        ? List.of()
                        : List.of("the topology language cannot express its name " + entry.name()
                                + ", which stays unchanged"));
    }

    private static ObservedValues settings(NodeView entry) {
        return new ObservedValues()
                .put("role", text(entry.role()))
                .put("availability", text(entry.availability()))
                .put("labels", OwnerLabels.userLabels(entry.labels()));
    }

    private static Value text(String text) {
        return text.isEmpty() ? Value.NOTHING : Values.text(text);
    }
}
