package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The networks that a fake engine keeps for itself: those that hold settings only. Guarded by the swarm it is in. */
final class FakeLocalNetworks {

    private static final String ROOT = "/networks/";

    private final TreeMap<String, ObjectNode> byName = new TreeMap<>();
    private final Runnable changed;

    FakeLocalNetworks(Runnable changed) {
        this.changed = changed;
    }

    /** What it answers to a request about networks; empty where that is the swarm's affair. */
    synchronized Optional<FakeResponse> answer(String method, String path, Map<String, String> query, JsonNode body) {
        if (method.equals("POST")) {
            return body.path("ConfigOnly").asBoolean(false) ? Optional.of(create(body)) : Optional.empty();
        }
        boolean local = query.getOrDefault("scope", "").equals("local");
        if (!path.startsWith(ROOT)) {
            return Optional.empty();
        }
        String asked = path.substring(ROOT.length());
        Optional<ObjectNode> found = byName.values().stream()
                .filter(each -> each.path("Id").asString("").equals(asked)
                        || (local && each.path("Name").asString("").equals(asked)))
                .findFirst();
        if (found.isEmpty()) {
            return local ? Optional.of(FakeResponse.notFound("network " + asked)) : Optional.empty();
        }
        if (method.equals("DELETE")) {
            byName.remove(found.get().path("Name").asString(""));
            changed.run();
            return Optional.of(FakeResponse.done());
        }
        return Optional.of(FakeResponse.ok(found.get()));
    }

    private FakeResponse create(JsonNode body) {
        String name = body.path("Name").asString("");
        if (byName.containsKey(name)) {
            return FakeResponse.refused(409, "network with name " + name + " already exists");
        }
        ObjectNode network = (ObjectNode) body.deepCopy();
        network.remove("CheckDuplicate");
        network.put("Id", "local-" + name).put("Scope", "local").put("Driver", "null");
        byName.put(name, network);
        changed.run();
        return new FakeResponse(201, EngineJson.write(EngineJson.object().put("Id", "local-" + name)));
    }

    /** All of them, to be kept. */
    synchronized ObjectNode document() {
        ObjectNode document = EngineJson.object();
        byName.forEach(document::set);
        return document;
    }

    synchronized void restore(JsonNode document) {
        byName.clear();
        document.properties().forEach(each -> byName.put(each.getKey(), (ObjectNode) each.getValue()));
    }
}
