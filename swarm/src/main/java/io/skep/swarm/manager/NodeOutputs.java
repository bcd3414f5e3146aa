package io.skep.swarm.manager;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's outputs. Everything is empty until the node has joined.
 *
 * @param formerNodeId the ID that passed to another host when a backup was restored there
 * @param drained when a command drained the node; empty text if it has been activated since
 */
public record NodeOutputs(
        Optional<String> nodeId,
        String role,
        Optional<String> address,
        Optional<String> hostname,
        Optional<String> formerNodeId,
        String drained) {
    public static final String NODE_ID = "node_id";

    private static final SpecReader<NodeOutputs> READER = SpecReader.of(NodeOutputs.class);

    public static NodeOutputs of(Entries outputs) {
        return READER.read(outputs);
    }

    /** Returns a node's outputs in the state. */
    public static NodeOutputs stored(ReadContext context, Address node) {
        return of(context.outputs(node));
    }

    /** Returns the nodes in the state, by their IDs. */
    public static Map<String, Address> nodesById(ReadContext context) {
        Map<String, Address> nodes = new TreeMap<>();
        context.outputs(Kinds.NODE)
                .forEach((node, outputs) -> of(outputs).nodeId.ifPresent(id -> nodes.put(id, node)));
        return nodes;
    }

    /** Returns the node in the state that has this ID. */
    public static Optional<Address> nodeWithId(ReadContext context, String id) {
        return context.findByOutput(Kinds.NODE, NODE_ID, id).stream().findFirst();
    }

    /** Returns a node's name for messages: its host's name in the topology, or its hostname if skep does not manage it. */
    public static String nameOf(ReadContext context, NodeView node) {
        return nodeWithId(context, node.id()).map(Address::label).orElseGet(node::displayName);
    }

    /** Like {@link #nodeWithId}, for a node that is to be asked something. Returns empty if its host is silent. */
    public static Optional<Address> answeringNodeWithId(ReadContext context, String id) {
        return nodeWithId(context, id)
                .filter(node -> !context.reachability(node.host()).isSilent());
    }

    /** Returns the nodes that are managers in the state. */
    public static List<Address> storedManagers(ReadContext context) {
        return List.copyOf(context.findByOutput(Kinds.NODE, "role", NodeSpec.MANAGER));
    }

    public boolean isManager() {
        return role.equals(NodeSpec.MANAGER);
    }

    public boolean hasId(String id) {
        return nodeId.equals(Optional.of(id));
    }
}
