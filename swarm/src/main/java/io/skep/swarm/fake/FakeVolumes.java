package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the cluster volumes of a fake swarm, with a CSI plugin that completes every operation immediately. Guarded
 * by the lock of the {@link FakeSwarm}.
 */
final class FakeVolumes {

    private static final String KIND = "volumes";

    private final FakeStore store;

    FakeVolumes(FakeStore store) {
        this.store = store;
    }

    FakeResponse handle(String method, String[] parts, Map<String, String> query, JsonNode body, String idPrefix) {
        if (parts.length == 1) {
            ObjectNode response = EngineJson.object();
            ArrayNode list = response.putArray("Volumes");
            store.list(KIND).forEach(volume -> list.add(toApiJson(volume)));
            return FakeResponse.ok(response);
        } else if (parts[1].equals("create")) {
            return create(idPrefix, body);
        }
        Optional<ObjectNode> found = store.find(KIND, parts[1]);
        if (found.isEmpty()) {
            return FakeResponse.notFound("volume " + parts[1]);
        }
        String id = FakeStore.idOf(found.get());
        return switch (method) {
            case "GET" -> FakeResponse.ok(toApiJson(found.get()));
            case "DELETE" -> remove(id, found.get());
            default -> store.update(KIND, found.get(), query, stored -> stored.set("Spec", body.path("Spec")));
        };
    }

    private FakeResponse create(String idPrefix, JsonNode body) {
        if (store.find(KIND, body.path("Name").asString("")).isPresent()) {
            return FakeResponse.error(409, "rpc error: code = AlreadyExists desc = volume already exists");
        }
        ObjectNode volume = EngineJson.object().put("Name", body.path("Name").asString(""));
        volume.set("Driver", body.path("Driver"));
        volume.set("Options", body.path("DriverOpts"));
        volume.set("Labels", body.path("Labels"));
        volume.set("Spec", body.path("ClusterVolumeSpec"));
        store.add(KIND, idPrefix, volume);
        return FakeResponse.created(toApiJson(volume));
    }

    private FakeResponse remove(String id, ObjectNode volume) {
        if (!publishedNodes(volume).isEmpty()) {
            return FakeResponse.error(409, "rpc error: code = FailedPrecondition desc = volume is still in use");
        }
        store.remove(KIND, id);
        return FakeResponse.empty();
    }

    /** Returns a volume in the format of the Engine API. */
    private ObjectNode toApiJson(ObjectNode volume) {
        ObjectNode json = EngineJson.object().put("Name", volume.path("Name").asString(""));
        json.set("Driver", volume.path("Driver"));
        json.set("Options", volume.path("Options"));
        json.set("Labels", volume.path("Labels"));
        json.put("Scope", "global");
        ObjectNode cluster = json.putObject("ClusterVolume");
        cluster.put("ID", FakeStore.idOf(volume));
        cluster.set("Version", volume.path("Version"));
        cluster.set("Spec", volume.path("Spec").deepCopy());
        for (String node : publishedNodes(volume)) {
            cluster.withArray("PublishStatus").addObject().put("NodeID", node).put("State", "published");
        }
        return json;
    }

    /**
     * Returns the nodes on which a volume is published: those with a task that mounts it, unless the volume is drained.
     */
    private Set<String> publishedNodes(JsonNode volume) {
        Set<String> nodes = new TreeSet<>();
        if (volume.path("Spec").path("Availability").asString("").equals("drain")) {
            return nodes;
        }
        for (ObjectNode task : store.list("tasks")) {
            for (JsonNode mount : task.at("/Spec/ContainerSpec/Mounts")) {
                if (mount.path("Type").asString("").equals("cluster")
                        && mount.path("Source").equals(volume.path("Name"))
                        && task.path("DesiredState").asString("").equals("running")) {
                    nodes.add(task.path("NodeID").asString(""));
                }
            }
        }
        return nodes;
    }
}
