package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Simulates the config-only networks that are local to one fake engine. Guarded by the lock of the engine's swarm. */
final class FakeLocalNetworks {

    private static final String PATH_PREFIX = "/networks/";

    private final TreeMap<String, ObjectNode> byName = new TreeMap<>();
    private final Runnable changeListener;

    FakeLocalNetworks(Runnable changeListener) {
        this.changeListener = changeListener;
    }

    /** Handles a network request. Returns empty if the swarm must handle the request instead. */
    synchronized Optional<FakeResponse> handle(String method, String path, Map<String, String> query, JsonNode body) {
        if (method.equals("POST")) {
            return body.path("ConfigOnly").asBoolean(false) ? Optional.of(create(body)) : Optional.empty();
        }
        boolean local = query.getOrDefault("scope", "").equals("local");
        if (!path.startsWith(PATH_PREFIX)) {
            return Optional.empty();
        }
        String nameOrId = path.substring(PATH_PREFIX.length());
        Optional<ObjectNode> found = byName.values().stream()
                .filter(network -> network.path("Id").asString("").equals(nameOrId)
                        || (local && network.path("Name").asString("").equals(nameOrId)))
                .findFirst();
        if (found.isEmpty()) {
            return local ? Optional.of(FakeResponse.notFound("network " + nameOrId)) : Optional.empty();
        }
        if (method.equals("DELETE")) {
            byName.remove(found.get().path("Name").asString(""));
            changeListener.run();
            return Optional.of(FakeResponse.empty());
        }
        return Optional.of(FakeResponse.ok(found.get()));
    }

    private FakeResponse create(JsonNode body) {
        String name = body.path("Name").asString("");
        if (byName.containsKey(name)) {
            return FakeResponse.error(409, "network with name " + name + " already exists");
        }
        ObjectNode network = (ObjectNode) body.deepCopy();
        network.remove("CheckDuplicate");
        network.put("Id", "local-" + name).put("Scope", "local").put("Driver", "null");
        byName.put(name, network);
        changeListener.run();
        return FakeResponse.created(EngineJson.object().put("Id", "local-" + name));
    }

    /** Returns all networks as one JSON document for saving. */
    synchronized ObjectNode toJson() {
        ObjectNode document = EngineJson.object();
        byName.forEach(document::set);
        return document;
    }

    synchronized void restore(JsonNode document) {
        byName.clear();
        document.properties().forEach(entry -> byName.put(entry.getKey(), (ObjectNode) entry.getValue()));
    }
}
