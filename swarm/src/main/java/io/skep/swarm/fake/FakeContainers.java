package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The containers and images of one fake engine: what is started runs, until a test has it otherwise. Safe for several threads. */
public final class FakeContainers {

    private final TreeMap<String, ObjectNode> containers = new TreeMap<>();
    private final Set<String> lacking = new TreeSet<>();
    private final Consumer<FakeContainers> changed;
    private int count;
    private boolean crashing;

    /** Whoever keeps the world is told of every change. */
    FakeContainers(Consumer<FakeContainers> changed) {
        this.changed = changed;
    }

    /** All of them, as the engine tells them when it is asked for one. */
    public synchronized List<ObjectNode> all() {
        return containers.values().stream().map(ObjectNode::deepCopy).toList();
    }

    /** The one of a name. */
    public synchronized Optional<ObjectNode> named(String name) {
        return find(name).map(ObjectNode::deepCopy);
    }

    /** Somebody starts one with the docker client; the body is that of a request. */
    public synchronized String runByHand(String name, ObjectNode body) {
        String id = create(name, body);
        set(find(id).orElseThrow(), true);
        return id;
    }

    /** Somebody changes one by hand. */
    public synchronized void byHand(String name, Consumer<ObjectNode> change) {
        change.accept(find(name).orElseThrow());
        changed.accept(this);
    }

    /** Somebody removes one by hand. */
    public synchronized void removeByHand(String name) {
        containers.remove(id(find(name).orElseThrow()));
        changed.accept(this);
    }

    /** The engine has no such image, and no registry gives it one. */
    public synchronized void lacks(String image) {
        lacking.add(image);
    }

    /** From now on what is started ends at once, or does not any more. */
    public synchronized void crash(boolean atOnce) {
        crashing = atOnce;
    }

    /** A request that begins with {@code /containers} or {@code /images}. */
    synchronized FakeResponse answer(String method, String path, Map<String, String> query, JsonNode body) {
        String[] parts = path.substring(1).split("/", -1);
        if (parts[0].equals("images")) {
            return image(method, path, query);
        } else if (parts[1].equals("json")) {
            ArrayNode list = EngineJson.array();
            containers.values().forEach(each -> list.add(listed(each)));
            return FakeResponse.ok(list);
        } else if (parts[1].equals("create")) {
            return created(query.getOrDefault("name", ""), (ObjectNode) body);
        }
        Optional<ObjectNode> found = find(parts[1]);
        if (found.isEmpty()) {
            return FakeResponse.notFound("No such container: " + parts[1]);
        }
        return switch (method + " " + (parts.length > 2 ? parts[2] : "")) {
            case "GET json" -> FakeResponse.ok(found.get());
            case "POST start" -> set(found.get(), !crashing);
            case "POST stop" -> set(found.get(), false);
            case "DELETE " -> removed(found.get(), query.containsKey("force"));
            default -> FakeResponse.notFound("page");
        };
    }

    private FakeResponse image(String method, String path, Map<String, String> query) {
        String name = method.equals("POST")
                ? query.getOrDefault("fromImage", "")
                : path.substring("/images/".length(), path.length() - "/json".length());
        if (!lacking.contains(name)) {
            return FakeResponse.ok(EngineJson.object().put("Id", "sha256:" + name));
        }
        return method.equals("POST")
                ? FakeResponse.ok(EngineJson.object().put("error", "manifest for " + name + " not found"))
                : FakeResponse.notFound("No such image: " + name);
    }

    private FakeResponse created(String name, ObjectNode body) {
        if (find(name).isPresent()) {
            return FakeResponse.refused(
                    409, "Conflict. The container name \"/" + name + "\" is already in use by container");
        } else if (lacking.contains(body.path("Image").asString(""))) {
            return FakeResponse.notFound("No such image: " + body.path("Image").asString(""));
        }
        return new FakeResponse(201, EngineJson.write(EngineJson.object().put("Id", create(name, body))));
    }

    private String create(String name, ObjectNode body) {
        String id = "container" + String.format("%04d", ++count);
        ObjectNode container = EngineJson.object().put("Id", id).put("Name", "/" + name);
        ObjectNode config = body.deepCopy();
        JsonNode host = config.remove("HostConfig");
        container.set("Config", config);
        container.set("HostConfig", host == null ? EngineJson.object() : host);
        containers.put(id, container);
        set(container, false);
        return id;
    }

    private FakeResponse set(ObjectNode container, boolean running) {
        container.set(
                "State",
                EngineJson.object()
                        .put("Running", running)
                        .put("Restarting", crashing)
                        .put("ExitCode", crashing ? 1 : 0));
        changed.accept(this);
        return FakeResponse.done();
    }

    private FakeResponse removed(ObjectNode container, boolean force) {
        if (container.path("State").path("Running").asBoolean(false) && !force) {
            return FakeResponse.refused(409, "cannot remove a running container");
        }
        containers.remove(id(container));
        changed.accept(this);
        return FakeResponse.done();
    }

    private Optional<ObjectNode> find(String text) {
        return containers.values().stream()
                .filter(each ->
                        id(each).equals(text) || each.path("Name").asString("").equals("/" + text))
                .findFirst();
    }

    private static String id(ObjectNode container) {
        return container.path("Id").asString("");
    }

    private static ObjectNode listed(ObjectNode container) {
        ObjectNode listed = EngineJson.object().put("Id", id(container));
        listed.putArray("Names").add(container.path("Name"));
        listed.set("Image", container.path("Config").path("Image"));
        listed.set("Labels", container.path("Config").path("Labels"));
        return listed;
    }

    /** All of it in one line. */
    synchronized ArrayNode document() {
        ArrayNode document = EngineJson.array();
        containers.values().forEach(document::add);
        return document;
    }

    /** Is again what it was when {@link #document} was taken. */
    synchronized void restore(JsonNode document) {
        List<JsonNode> all = new ArrayList<>();
        document.forEach(all::add);
        for (JsonNode each : all) {
            ObjectNode container = (ObjectNode) each;
            containers.put(id(container), container);
            count = Math.max(count, Integer.parseInt(id(container).replaceAll("\\D", "")));
        }
    }
}
