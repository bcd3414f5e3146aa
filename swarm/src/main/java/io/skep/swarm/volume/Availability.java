package io.skep.swarm.volume;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates the availability of a cluster volume, which is its only mutable setting and controls whether tasks may use
 * it.
 */
final class Availability {

    private static final int MAX_ATTEMPTS = 6;

    private Availability() {}

    /**
     * Sets the availability, rereading the volume and retrying after a concurrent update. Returns false if the volume
     * does not exist.
     */
    static boolean set(EngineApi manager, String name, String availability)
            throws RemoteException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Optional<ObjectNode> volume = Volumes.findByName(manager, name);
            if (volume.isEmpty()) {
                return false;
            }
            ObjectNode cluster = (ObjectNode) volume.get().path("ClusterVolume");
            if (cluster.path("Spec").path("Availability").asString("active").equals(availability)) {
                return true;
            }
            ObjectNode body = EngineJson.object();
            body.set("Spec", ((ObjectNode) cluster.path("Spec").deepCopy()).put("Availability", availability));
            ApiPath path = Volumes.apiPath(volume.get())
                    .with("version", cluster.path("Version").path("Index").asString("0"));
            try {
                manager.put(path, body);
                return true;
            } catch (EngineError error) {
                if (!error.isOutOfSequence() || attempt == MAX_ATTEMPTS) {
                    throw error;
                }
            }
        }
    }
}
