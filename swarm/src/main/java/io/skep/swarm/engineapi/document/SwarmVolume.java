package io.skep.swarm.engineapi.document;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.ApiVersion;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A volume, as an engine reports it. Only a cluster volume is an object of the swarm. */
public record SwarmVolume(JsonNode json) implements SwarmObject {
    public static final String ID = "volume_id";

    /** The first version of the Engine API that has cluster volumes. */
    public static final String MIN_API_VERSION = "1.42";

    private static final int MAX_ATTEMPTS = 6;

    /** Lists an engine's local volumes and, on a manager, the cluster volumes. */
    public static List<SwarmVolume> listAll(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.getObject(ApiPath.to("/volumes"))
                .path("Volumes")
                .valueStream()
                .map(SwarmVolume::new)
                .toList();
    }

    /** Lists all cluster volumes, without the manager's local ones. An engine that is too old has none. */
    public static List<SwarmVolume> list(EngineReader manager) throws RemoteException, InterruptedException {
        if (manager.version().compareTo(ApiVersion.parse(MIN_API_VERSION)) < 0) {
            return List.of();
        }
        return listAll(manager).stream().filter(SwarmVolume::isClusterVolume).toList();
    }

    public static Optional<SwarmVolume> named(EngineReader manager, String name)
            throws RemoteException, InterruptedException {
        return list(manager).stream()
                .filter(volume -> volume.name().equals(name))
                .findFirst();
    }

    /**
     * Sets the availability, rereading the volume and retrying after a concurrent update. Returns false if the volume
     * does not exist.
     */
    @RequiresEffect(Effect.InterruptsUsers.class)
    public static boolean setAvailability(EngineApi manager, String name, String availability)
            throws RemoteException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Optional<SwarmVolume> volume = named(manager, name);
            if (volume.isEmpty()) {
                return false;
            }
            JsonNode cluster = volume.get().json.path("ClusterVolume");
            if (cluster.at("/Spec/Availability").asString("active").equals(availability)) {
                return true;
            }
            ObjectNode body = EngineJson.object();
            body.set("Spec", ((ObjectNode) cluster.path("Spec").deepCopy()).put("Availability", availability));
            try {
                manager.put(
                        volume.get()
                                .apiPath()
                                .with("version", cluster.at("/Version/Index").asString("0")),
                        body);
                return true;
            } catch (EngineError error) {
                if (!error.isOutOfSequence() || attempt == MAX_ATTEMPTS) {
                    throw error;
                }
            }
        }
    }

    @Override
    public String id() {
        return json.at("/ClusterVolume/ID").asString("");
    }

    @Override
    public String name() {
        return json.path("Name").asString("");
    }

    @Override
    public JsonNode labels() {
        return json.path("Labels");
    }

    @Override
    public Entries outputs() {
        return ObjectOutputs.toStored(ID, id(), name());
    }

    public boolean isClusterVolume() {
        return json.has("ClusterVolume");
    }

    public String driver() {
        return json.path("Driver").asString("");
    }

    public boolean hasOptions() {
        return !json.path("Options").isEmpty();
    }

    public String group() {
        return json.at("/ClusterVolume/Spec/Group").asString("");
    }

    public ApiPath apiPath() {
        return ApiPath.to("/volumes", id());
    }

    /** Returns the number of nodes on which the volume is published. */
    public int publishedCount() {
        return json.at("/ClusterVolume/PublishStatus").size();
    }

    /** Converts the volume to spec values. */
    public Entries observedValues() {
        JsonNode cluster = json.path("ClusterVolume").path("Spec");
        JsonNode mode = cluster.path("AccessMode");
        ObservedValues access = new ObservedValues()
                .text("scope", mode.path("Scope"))
                .text("sharing", mode.path("Sharing"))
                .put("block", Values.bool(mode.has("BlockVolume")))
                .text("fs_type", mode.path("MountVolume").path("FsType"))
                .texts("mount_flags", mode.path("MountVolume").path("MountFlags"));
        ObservedValues capacity = new ObservedValues();
        JsonNode range = cluster.path("CapacityRange");
        putSize(capacity, "required", range.path("RequiredBytes"));
        putSize(capacity, "limit", range.path("LimitBytes"));
        TreeMap<String, String> secrets = new TreeMap<>();
        cluster.path("Secrets")
                .forEach(secret -> secrets.put(
                        secret.path("Key").asString(""), secret.path("Secret").asString("")));
        JsonNode topologies = cluster.path("AccessibilityRequirements");
        return new ObservedValues()
                .text("driver", json.path("Driver"))
                .map("options", json.path("Options"))
                .text("group", cluster.path("Group"))
                .text("availability", cluster.path("Availability"))
                .put("secrets", Values.textEntries(secrets))
                .put("labels", OwnerLabels.userLabels(labels()))
                .block("access", access)
                .block("capacity", capacity)
                .blocks("requisite", readTopologies(topologies.path("Requisite")))
                .blocks("preferred", readTopologies(topologies.path("Preferred")))
                .entries();
    }

    /** Adds a size unless it is 0, which the engine reports for a size that is not set. */
    private static void putSize(ObservedValues values, String name, JsonNode node) {
        if (node.asLong(0) > 0) {
            values.number(name, node);
        }
    }

    private static List<Entries> readTopologies(JsonNode documents) {
        List<Entries> topologies = new ArrayList<>();
        documents.forEach(document -> topologies.add(
                new ObservedValues().map("segments", document.path("Segments")).entries()));
        return topologies;
    }
}
