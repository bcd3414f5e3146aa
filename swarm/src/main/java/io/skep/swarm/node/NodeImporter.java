package io.skep.swarm.node;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.model.NodeDocument;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Converts the nodes of a running swarm into topology blocks. Changes nothing. */
public final class NodeImporter {

    private NodeImporter() {}

    /** Returns all nodes that the manager knows. */
    public static List<ObjectNode> list(EngineReader manager) throws RemoteException, InterruptedException {
        return manager.list(ApiPath.to("/nodes"));
    }

    public static String id(ObjectNode node) {
        return node.path("ID").asString("");
    }

    public static String hostname(ObjectNode node) {
        return node.path("Description").path("Hostname").asString("");
    }

    /** Returns the address at which the managers reach the node, or an empty string if they report none. */
    public static String address(ObjectNode node) {
        return Values.textOf(NodeDocument.outputs(node), "address").orElse("");
    }

    /** Returns the node as the {@code swarm} block of its host. */
    public static AdoptedResource toResource(ObjectNode node, Address host) {
        Entries observed = new ObservedValues()
                .text("role", node.path("Spec").path("Role"))
                .text("availability", node.path("Spec").path("Availability"))
                .put("labels", OwnerLabels.userLabels(node.path("Spec").path("Labels")))
                .entries();
        String name = node.path("Spec").path("Name").asString("");
        return new AdoptedResource(
                host.node(),
                NodeSpec.SCHEMA,
                new NonDefaultValues(Map.of()).filter(NodeSpec.SCHEMA, observed),
                id(node),
                name.isEmpty()
                        ? List.of()
                        : List.of("the topology language cannot express its name " + name + ", which stays unchanged"));
    }
}
