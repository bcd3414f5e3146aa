package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operations on the ingress network, which carries the routing mesh. A swarm has only one: either the engine's default
 * or one declared in the topology.
 */
final class Ingress {

    private Ingress() {}

    /**
     * Removes the default ingress network, if it exists, so that a custom one can be created. The engine allows this
     * only while no service publishes a port through the routing mesh.
     */
    static void removeDefault(ApplyContext context, Address address) throws RemoteException, InterruptedException {
        Optional<String> removedId = Managers.execute(context, manager -> {
            Optional<ObjectNode> existing = NetworkDocument.findIngress(manager);
            if (existing.isEmpty()
                    || OwnerLabels.address(existing.get().path("Labels")).equals(address.toString())) {
                return Optional.empty();
            }
            if (!OwnerLabels.address(existing.get().path("Labels")).isEmpty()) {
                throw new RemoteException(
                        "Network " + Networks.name(existing.get())
                                + " is already the ingress network, and a swarm can have only one. Remove the ingress attribute from "
                                + address,
                        false);
            }
            NetworkRemover.delete(manager, Networks.id(existing.get()), true);
            return Optional.of(Networks.id(existing.get()));
        });
        if (removedId.isPresent()) {
            NetworkRemover.awaitRemovalOnNodes(context, "ingress", removedId.get());
        }
    }

    /** Returns the request that creates the same ingress network as the engine does when it initializes a swarm. */
    static ObjectNode defaultRequest() {
        return EngineJson.object()
                .put("Name", "ingress")
                .put("Driver", "overlay")
                .put("Ingress", true);
    }
}
