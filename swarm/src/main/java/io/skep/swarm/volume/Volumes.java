package io.skep.swarm.volume;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ApiVersionCheck;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.ApiVersion;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads cluster volumes through a manager. The local volumes of the manager's host are ignored. */
final class Volumes {

    static final ApiPath LIST_PATH = ApiPath.to("/volumes");

    private Volumes() {}

    /** Lists all cluster volumes. Returns an empty list if the engine is too old to support them. */
    static List<ObjectNode> list(EngineReader manager) throws RemoteException, InterruptedException {
        List<ObjectNode> volumes = new ArrayList<>();
        if (manager.version().compareTo(ApiVersion.parse(VolumeSchema.MIN_API_VERSION)) >= 0) {
            for (JsonNode volume : manager.getObject(LIST_PATH).path("Volumes")) {
                if (volume instanceof ObjectNode object && object.has("ClusterVolume")) {
                    volumes.add(object);
                }
            }
        }
        return volumes;
    }

    /** Finds the cluster volume with exactly this name. */
    static Optional<ObjectNode> findByName(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return list(manager).stream()
                .filter(volume -> volume.path("Name").asString("").equals(name))
                .findFirst();
    }

    /** Throws a {@link io.skep.plans.failure.UserError} if the engine is too old to support cluster volumes. */
    static void checkApiVersion(EngineReader manager, Address address, Entries spec)
            throws RemoteException, InterruptedException {
        ApiVersionCheck.check(manager, address, VolumeSchema.SCHEMA, spec);
    }

    static ApiPath apiPath(ObjectNode volume) {
        return ApiPath.to("/volumes", volume.path("ClusterVolume").path("ID").asString(""));
    }
}
