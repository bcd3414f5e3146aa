package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the requests for the nodes, networks, services, tasks, secrets and configs of a fake swarm. Guarded by the lock
 * of the {@link FakeSwarm}.
 *
 * <p>Source: SwarmKit's manager/controlapi.
 */
final class FakeObjects {
    private final String swarmKey;
    private final FakeStore store;
    private final FakeRaft raft;
    private final FakeTasks tasks;
    private final FakeNetworks networks;
    private final FakeLogs logs;
    private int remainingUnknownListings;

    FakeObjects(
            String swarmKey, FakeStore store, FakeRaft raft, FakeTasks tasks, FakeNetworks networks, FakeLogs logs) {
        this.swarmKey = swarmKey;
        this.store = store;
        this.raft = raft;
        this.tasks = tasks;
        this.networks = networks;
        this.logs = logs;
    }

    void forgetStates(int listings) {
        remainingUnknownListings = listings;
    }

    FakeResponse handle(String method, String[] parts, Map<String, String> query, JsonNode body) {
        String kind = parts[0];
        if (parts.length == 1) {
            return list(kind, EngineJson.parse(query.getOrDefault("filters", "{}")));
        }
        Optional<FakeResponse> invalid = kind.equals("services") ? FakeServices.validate(body) : Optional.empty();
        if (invalid.isPresent()) {
            return invalid.get();
        }
        JsonNode spec = kind.equals("services") ? FakeServices.normalize(body) : body;
        if (parts[1].equals("create")) {
            return create(kind, (ObjectNode) spec);
        }
        ObjectNode found = store.find(kind, parts[1]).orElse(null);
        if (found == null) {
            return FakeResponse.notFound(kind + " " + parts[1]);
        }
        if (parts.length == 3 && parts[2].equals("logs")) {
            return logs.handle(found, query);
        }
        String objectId = FakeStore.idOf(found);
        return switch (method) {
            case "GET" -> FakeResponse.ok(found);
            case "DELETE" -> remove(kind, objectId, found, query.containsKey("force"));
            default -> {
                if (kind.equals("nodes")) {
                    raft.markDirty(objectId);
                }
                yield store.updateSpec(kind, objectId, query.getOrDefault("version", ""), spec);
            }
        };
    }

    private FakeResponse list(String kind, JsonNode filters) {
        ArrayNode list = EngineJson.array();
        store.candidates(kind, filters).stream()
                .filter(object -> matches(object, filters))
                .forEach(list::add);
        if (!kind.equals("nodes") || remainingUnknownListings == 0) {
            return FakeResponse.ok(list);
        }
        remainingUnknownListings--;
        ArrayNode masked = list.deepCopy();
        masked.forEach(node -> ((ObjectNode) node.path("Status")).put("State", "unknown"));
        return FakeResponse.ok(masked);
    }

    private boolean matches(JsonNode object, JsonNode filters) {
        return filters.properties().stream().allMatch(filter -> {
            List<String> accepted =
                    filter.getValue().valueStream().map(JsonNode::asString).toList();
            return switch (filter.getKey()) {
                case "node" -> accepted.contains(FakeTasks.nodeOf(object));
                case "service" -> accepted.contains(FakeTasks.serviceOf(object));
                case "role" -> accepted.contains(object.at("/Spec/Role").asString(""));
                // A manager matches networks by their full names, regardless of what the API reference says.
                case "name" -> accepted.contains(object.path("Name").asString(""));
                case "label" -> accepted.stream().allMatch(label -> hasLabel(object.path("Labels"), label));
                case "_up-to-date" ->
                    store.findById("services", FakeTasks.serviceOf(object))
                            .filter(service -> tasks.isUpToDate(service, object))
                            .isPresent();
                default ->
                    throw new IllegalArgumentException(
                            "the fake engine does not support the filter " + filter.getKey());
            };
        });
    }

    private static boolean hasLabel(JsonNode labels, String label) {
        String[] keyAndValue = label.split("=", 2);
        return labels.path(keyAndValue[0]).asString("").equals(keyAndValue[1]);
    }

    FakeResponse create(String kind, ObjectNode body) {
        String name = body.path("Name").asString("");
        if (store.find(kind, name).isPresent()) {
            return FakeResponse.error(409, "name conflicts with an existing object: " + name + " already in use");
        }
        if (kind.equals("networks")) {
            return networks.create(kind + swarmKey, body);
        }
        ObjectNode requestedSpec = body.deepCopy();
        if (kind.equals("secrets")) {
            requestedSpec.remove("Data");
        }
        ObjectNode object = EngineJson.object();
        object.set("Spec", requestedSpec);
        FakeJobs.startIteration(object);
        String objectId = store.add(kind, kind + swarmKey, object);
        return new FakeResponse(
                201, EngineJson.write(EngineJson.object().put("ID", objectId).put("Id", objectId)));
    }

    private FakeResponse remove(String kind, String objectId, ObjectNode found, boolean force) {
        boolean ready = found.path("Status").path("State").asString("").equals("ready");
        if (kind.equals("nodes") && ready && !force) {
            return FakeResponse.error(
                    400,
                    "rpc error: code = FailedPrecondition desc = node " + objectId
                            + " is not down and can't be removed");
        }
        Optional<FakeResponse> inUseError =
                kind.equals("networks") ? networks.removalError(objectId, found) : Optional.empty();
        if (inUseError.isPresent()) {
            return inUseError.get();
        }
        Optional<String> usingService = FakeContentUsage.findServiceUsing(store.list("services"), kind, objectId);
        if (usingService.isPresent()) {
            return FakeResponse.error(
                    400,
                    "rpc error: code = InvalidArgument desc = " + kind.replaceFirst("s$", "") + " '"
                            + found.path("Spec").path("Name").asString("")
                            + "' is in use by the following service: " + usingService.get());
        }
        store.remove(kind, objectId);
        if (kind.equals("nodes")) {
            raft.forget(objectId);
        }
        return FakeResponse.empty();
    }
}
