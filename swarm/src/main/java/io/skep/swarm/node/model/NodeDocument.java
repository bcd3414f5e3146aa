package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Converts the Engine API's node object to the node resource's attributes and outputs. Has no side effects. */
public final class NodeDocument {
    public static final String MANAGER = "manager";

    public static final String JOINED = "joined";
    public static final String LOCKED = "locked";
    public static final String EXCLUSIVE = "exclusive";
    public static final String OTHER_LABELS = "other_labels";
    public static final String STALE_ADDRESS = "former_address";
    /** The observed value that is true if the host is a manager of a second swarm with this swarm's ID. */
    public static final String SECOND_SWARM = "second_swarm";

    public static final String NODE_ID = "node_id";

    private NodeDocument() {}

    /** Returns a node's ID from the state. */
    public static Optional<String> storedId(ReadContext context, Address node) {
        return id(context.outputs(node));
    }

    public static Optional<String> id(Entries outputs) {
        return Values.textOf(outputs, NODE_ID);
    }

    /** Returns whether the text is the ID or the host name of the node with these outputs. */
    public static boolean hasIdOrHostname(Entries outputs, String text) {
        return Values.textOf(outputs, NODE_ID).filter(text::equals).isPresent()
                || Values.textOf(outputs, "hostname").filter(text::equals).isPresent();
    }

    /** Returns a node's ID from the state, or throws an error that names the node. */
    public static String requiredId(ReadContext context, Address node) throws RemoteException {
        return storedId(context, node)
                .orElseThrow(() -> new RemoteException(node.label() + ": the node ID is not known yet", false));
    }

    /** Returns the API path of the node. */
    public static ApiPath path(String id) {
        return ApiPath.to("/nodes", id);
    }

    public static ApiPath updatePath(String id) {
        return ApiPath.to("/nodes", id, "update");
    }

    /** Returns the node's attributes under their names in the spec. */
    public static Entries observedValues(JsonNode entry, boolean joined, boolean locked, RefreshTarget target) {
        JsonNode spec = entry.path("Spec");
        Entries reference = target.spec();
        ObservedValues values = new ObservedValues();
        if (locked
                || mayBeLocked(target.desired().orElse(Entries.NONE))
                || mayBeLocked(target.stored().orElse(Entries.NONE))) {
            values.put(LOCKED, Values.bool(locked));
        }
        if (Values.boolOf(target.desired().orElse(reference), EXCLUSIVE).orElse(false)) {
            values.put(OTHER_LABELS, Values.texts(unmanagedLabels(spec.path("Labels"), target)));
        }
        return values.text("role", spec.path("Role"))
                .text("availability", spec.path("Availability"))
                .put("labels", OwnerLabels.userLabels(spec.path("Labels")))
                // The API does not report these. They matter only when the node joins.
                .put("advertise_addr", reference.get("advertise_addr"))
                .put("listen_addr", reference.get("listen_addr"))
                .put("data_path_addr", reference.get("data_path_addr"))
                .put(EXCLUSIVE, reference.get(EXCLUSIVE))
                .put(JOINED, Values.bool(joined))
                .entries();
    }

    /** Returns whether the spec is that of a manager in a swarm whose autolock setting the topology manages. */
    public static boolean mayBeLocked(Entries spec) {
        return spec.entries().containsKey(LOCKED);
    }

    /** Returns the keys of the labels that are in neither the desired nor the stored spec. */
    private static List<String> unmanagedLabels(JsonNode labels, RefreshTarget target) {
        TreeSet<String> keys =
                new TreeSet<>(OwnerLabels.userLabels(labels).entries().keySet());
        target.desired()
                .ifPresent(desired ->
                        keys.removeAll(Values.textMapOf(desired, "labels").keySet()));
        target.stored()
                .ifPresent(stored ->
                        keys.removeAll(Values.textMapOf(stored, "labels").keySet()));
        return List.copyOf(keys);
    }

    /** Returns the outputs to store for a node. */
    public static Entries outputs(JsonNode entry) {
        String observedAddress = entry.path("Status").path("Addr").asString("");
        String raftAddress = entry.path("ManagerStatus").path("Addr").asString("");
        // A leader may report its own address as 0.0.0.0. The other nodes use its Raft address.
        String address =
                observedAddress.isEmpty() || observedAddress.equals("0.0.0.0") ? host(raftAddress) : observedAddress;
        return new ObservedValues()
                .text(NODE_ID, entry.path("ID"))
                .text("role", entry.path("Spec").path("Role"))
                .put("address", Values.text(address))
                .text("hostname", entry.path("Description").path("Hostname"))
                .entries();
    }

    /** Returns the node's status: {@code ready}, {@code down}, {@code unknown} or {@code disconnected}. */
    public static String state(JsonNode entry) {
        return entry.path("Status").path("State").asString("unknown");
    }

    public static boolean isManager(JsonNode entry) {
        return entry.path("Spec").path("Role").asString("").equals(MANAGER);
    }

    public static boolean isReachable(JsonNode entry) {
        return entry.path("ManagerStatus").path("Reachability").asString("").equals("reachable");
    }

    private static String host(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }
}
