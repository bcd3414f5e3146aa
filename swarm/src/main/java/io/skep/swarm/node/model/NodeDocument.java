package io.skep.swarm.node.model;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** A node's entry in the swarm as the spec and the outputs say it; pure. */
public final class NodeDocument {
    public static final String MANAGER = "manager";


    public static final String JOINED = "joined";
    public static final String LOCKED = "locked";
    public static final String EXCLUSIVE = "exclusive";
    public static final String OTHER_LABELS = "other_labels";
    public static final String FORMER_ADDRESS = "former_address";
    private static final String NODE_ID = "node_id";

    private NodeDocument() {}

    /** The recorded id of a node. */
    public static Optional<String> recordedId(ReadContext window, Address node) {
        return id(window.outputs(node));
    }

    public static Optional<String> id(Entries outputs) {
        return Values.textOf(outputs, NODE_ID);
    }

    /** Whether a node with these outputs has this id or host name. */
    public static boolean called(Entries outputs, String text) {
        return Values.textOf(outputs, NODE_ID).filter(text::equals).isPresent()
                || Values.textOf(outputs, "hostname").filter(text::equals).isPresent();
    }

    /** The recorded id, or an error that names the node. */
    public static String requiredId(ReadContext window, Address node) throws RemoteException {
        return recordedId(window, node)
                .orElseThrow(() -> new RemoteException(ObjectNames.shown(node) + ": its node id is not known yet", false));
    }

    /** Where a manager keeps the entry. */
    public static ApiPath route(String id) {
        return ApiPath.to("/nodes", id);
    }

    public static ApiPath update(String id) {
        return ApiPath.to("/nodes", id, "update");
    }

    /** The entry's attributes, named as in the spec. */
    public static Entries seen(JsonNode entry, boolean joined, boolean locked, RefreshTarget target) {
        JsonNode spec = entry.path("Spec");
        Entries like = target.spec();
        ObservedValues seeing = new ObservedValues();
        if (locked || target.wanted().filter(NodeDocument::mayBeLocked).isPresent()) {
            seeing.put(LOCKED, Values.bool(locked));
        }
        if (Values.boolOf(target.wanted().orElse(like), EXCLUSIVE).orElse(false)) {
            seeing.put(OTHER_LABELS, Values.texts(others(spec.path("Labels"), target)));
        }
        return seeing.text("role", spec.path("Role"))
                .text("availability", spec.path("Availability"))
                .put("labels", OwnerLabels.seen(spec.path("Labels")))
                // Nothing tells them afterwards; they matter at the moment of joining only.
                .put("advertise_addr", like.get("advertise_addr"))
                .put("listen_addr", like.get("listen_addr"))
                .put("data_path_addr", like.get("data_path_addr"))
                .put(EXCLUSIVE, like.get(EXCLUSIVE))
                .put(JOINED, Values.bool(joined))
                .entries();
    }

    /** Whether a spec asks for a manager of a swarm whose autolock the topology sees to. */
    public static boolean mayBeLocked(Entries spec) {
        return spec.entries().containsKey(LOCKED);
    }

    /** Labels that nobody asked for in the topology, now or before. */
    private static List<String> others(JsonNode labels, RefreshTarget target) {
        TreeSet<String> others = new TreeSet<>(OwnerLabels.seen(labels).entries().keySet());
        target.wanted()
                .ifPresent(wanted ->
                        others.removeAll(Values.textMapOf(wanted, "labels").keySet()));
        target.recorded()
                .ifPresent(recorded ->
                        others.removeAll(Values.textMapOf(recorded, "labels").keySet()));
        return List.copyOf(others);
    }

    /** What is recorded of an entry. */
    public static Entries outputs(JsonNode entry) {
        String seenFrom = entry.path("Status").path("Addr").asString("");
        String manager = entry.path("ManagerStatus").path("Addr").asString("");
        // A leader may see itself at 0.0.0.0; its Raft address is what the others use.
        String address = seenFrom.isEmpty() || seenFrom.equals("0.0.0.0") ? host(manager) : seenFrom;
        return new ObservedValues()
                .text(NODE_ID, entry.path("ID"))
                .text("role", entry.path("Spec").path("Role"))
                .put("address", Values.text(address))
                .text("hostname", entry.path("Description").path("Hostname"))
                .entries();
    }

    /** Whether the managers hear of the node: {@code ready down unknown disconnected}. */
    public static String state(JsonNode entry) {
        return entry.path("Status").path("State").asString("unknown");
    }

    public static boolean manager(JsonNode entry) {
        return entry.path("Spec").path("Role").asString("").equals(MANAGER);
    }

    public static boolean reachable(JsonNode entry) {
        return entry.path("ManagerStatus").path("Reachability").asString("").equals("reachable");
    }

    private static String host(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }
}
