package io.skep.swarm.fake;

import io.skep.plans.remote.CommandResult;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.ObservedValues;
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

/**
 * Simulates the containers and images of one fake engine. A started container keeps running until a test changes that.
 *
 * <p>Thread-safe.
 */
public final class FakeContainers {

    private final TreeMap<String, ObjectNode> containers = new TreeMap<>();
    private final Set<String> missingImages = new TreeSet<>();
    private final Set<String> unpulledImages = new TreeSet<>();
    private final ArrayNode localVolumes = EngineJson.array();
    private final Consumer<FakeContainers> changeListener;
    private int lastId;
    private boolean crashOnStart;

    /** Creates an empty set of containers that notifies the listener after every change, so that it can be saved. */
    FakeContainers(Consumer<FakeContainers> changeListener) {
        this.changeListener = changeListener;
    }

    /** Returns a copy of every container in the format of {@code docker inspect}. */
    public synchronized List<ObjectNode> all() {
        return containers.values().stream().map(ObjectNode::deepCopy).toList();
    }

    /** Returns a copy of the container with the given name or ID, if there is one. */
    public synchronized Optional<ObjectNode> findByName(String name) {
        return find(name).map(ObjectNode::deepCopy);
    }

    /** Simulates {@code docker run} outside skep and returns the container ID. The body is that of a create request. */
    public synchronized String runExternally(String name, ObjectNode body) {
        String id = create(name, body);
        setRunning(find(id).orElseThrow(), true);
        return id;
    }

    /** Simulates a change to a container outside skep. */
    public synchronized void updateExternally(String name, Consumer<ObjectNode> change) {
        change.accept(find(name).orElseThrow());
        changeListener.accept(this);
    }

    /** Simulates the removal of a container outside skep. */
    public synchronized void removeExternally(String name) {
        containers.remove(id(find(name).orElseThrow()));
        changeListener.accept(this);
    }

    /**
     * Adds a local volume, as if a container had left it. Only an engine that is not a manager
     * lists it, and it is not saved with the simulation.
     */
    public synchronized void addLocalVolume(ObjectNode volume) {
        localVolumes.add(volume);
    }

    synchronized ArrayNode localVolumes() {
        return localVolumes.deepCopy();
    }

    /** Makes an image unavailable, both on the engine and in every registry. */
    public synchronized void markImageMissing(String image) {
        missingImages.add(image);
    }

    /** Removes an image from the engine until it is pulled. */
    public synchronized void markImageUnpulled(String image) {
        unpulledImages.add(image);
    }

    /** Sets whether containers that are started from now on exit immediately. */
    public synchronized void setCrashOnStart(boolean enabled) {
        crashOnStart = enabled;
    }

    /** Returns the containers as {@code GET /containers/json} lists them. */
    synchronized List<ObjectNode> summaries() {
        return containers.values().stream().map(FakeContainers::toSummary).toList();
    }

    /** Handles any other request whose path starts with {@code /containers} or {@code /images}. */
    synchronized FakeResponse handle(String method, String path, Map<String, String> query, JsonNode body) {
        String[] parts = path.substring(1).split("/", -1);
        if (parts[0].equals("images")) {
            return handleImageRequest(method, path, query);
        } else if (parts[1].equals("create")) {
            return handleCreate(query.getOrDefault("name", ""), (ObjectNode) body);
        }
        Optional<ObjectNode> found = find(parts[1]);
        if (found.isEmpty()) {
            return FakeResponse.notFound("No such container: " + parts[1]);
        }
        return switch (method + " " + (parts.length > 2 ? parts[2] : "")) {
            case "GET json" -> FakeResponse.ok(found.get());
            case "POST start" -> setRunning(found.get(), !crashOnStart);
            case "POST stop" -> setRunning(found.get(), false);
            case "DELETE " -> handleRemove(found.get(), query.containsKey("force"));
            default -> FakeResponse.notFound("page");
        };
    }

    private FakeResponse handleImageRequest(String method, String path, Map<String, String> query) {
        String name = method.equals("POST")
                ? query.getOrDefault("fromImage", "")
                : path.substring("/images/".length(), path.length() - "/json".length());
        if (method.equals("POST")) {
            unpulledImages.remove(name);
        }
        if (!missingImages.contains(name) && !unpulledImages.contains(name)) {
            return FakeResponse.ok(EngineJson.object().put("Id", "sha256:" + name));
        }
        return method.equals("POST")
                ? FakeResponse.ok(EngineJson.object().put("error", "manifest for " + name + " not found"))
                : FakeResponse.notFound("No such image: " + name);
    }

    private FakeResponse handleCreate(String name, ObjectNode body) {
        if (find(name).isPresent()) {
            return FakeResponse.error(
                    409, "Conflict. The container name \"/" + name + "\" is already in use by container");
        } else if (missingImages.contains(body.path("Image").asString(""))) {
            return FakeResponse.notFound("No such image: " + body.path("Image").asString(""));
        }
        return FakeResponse.created(EngineJson.object().put("Id", create(name, body)));
    }

    private String create(String name, ObjectNode body) {
        String id = "container" + String.format("%04d", ++lastId);
        ObjectNode container = EngineJson.object().put("Id", id).put("Name", "/" + name);
        ObjectNode config = body.deepCopy();
        JsonNode hostConfig = config.remove("HostConfig");
        container.set("Config", config);
        container.set("HostConfig", hostConfig == null ? EngineJson.object() : hostConfig);
        containers.put(id, container);
        setRunning(container, false);
        return id;
    }

    private FakeResponse setRunning(ObjectNode container, boolean running) {
        container
                .putObject("State")
                .put("Running", running)
                .put("Restarting", crashOnStart)
                .put("ExitCode", crashOnStart ? 1 : 0);
        changeListener.accept(this);
        return FakeResponse.empty();
    }

    private FakeResponse handleRemove(ObjectNode container, boolean force) {
        if (container.path("State").path("Running").asBoolean(false) && !force) {
            return FakeResponse.error(409, "cannot remove a running container");
        }
        containers.remove(id(container));
        changeListener.accept(this);
        return FakeResponse.empty();
    }

    private Optional<ObjectNode> find(String nameOrId) {
        return containers.values().stream()
                .filter(container -> id(container).equals(nameOrId)
                        || container.path("Name").asString("").equals("/" + nameOrId))
                .findFirst();
    }

    private static String id(ObjectNode container) {
        return container.path("Id").asString("");
    }

    private static ObjectNode toSummary(ObjectNode container) {
        ObjectNode summary = EngineJson.object().put("Id", id(container));
        summary.putArray("Names").add(container.path("Name"));
        summary.put("State", container.at("/State/Running").asBoolean(false) ? "running" : "exited");
        summary.set("Image", container.path("Config").path("Image"));
        summary.set("Labels", container.path("Config").path("Labels"));
        List.of("Mounts", "Ports").stream().filter(container::has).forEach(key -> summary.set(key, container.get(key)));
        return summary;
    }

    /** Returns all containers as one JSON document for saving. */
    synchronized ArrayNode toJson() {
        return EngineJson.array().addAll(containers.values());
    }

    /** Restores the containers from a document that {@link #toJson} returned. */
    synchronized void restore(JsonNode document) {
        for (JsonNode element : document) {
            ObjectNode container = (ObjectNode) element;
            containers.put(id(container), container);
            lastId = Math.max(lastId, Integer.parseInt(id(container).replaceAll("\\D", "")));
        }
    }

    /**
     * Returns the result of a {@code curl} command that requests {@code /info} from a Classic Swarm
     * manager. The simulated manager reports the engines that its discovery URL lists.
     */
    synchronized CommandResult legacyInfo(String line) {
        Optional<ObjectNode> manager = containers.values().stream()
                .filter(container -> container.path("State").path("Running").asBoolean(false))
                .filter(container -> commandArgs(container).contains("manage"))
                .findFirst();
        return manager.map(
                        container -> new CommandResult(0, EngineJson.write(infoDocument(commandArgs(container))), ""))
                .orElseGet(() -> new CommandResult(
                        7, "", "curl: (7) Failed to connect to " + line.replaceAll(".*//|/info", "")));
    }

    private static List<String> commandArgs(JsonNode container) {
        return ObservedValues.texts(container.at("/Config/Cmd"));
    }

    private static ObjectNode infoDocument(List<String> args) {
        String discovery = args.getLast();
        List<String> engines = discovery.startsWith("nodes://")
                ? List.of(discovery.substring("nodes://".length()).split(",", -1))
                : List.of();
        ObjectNode info = EngineJson.object();
        ArrayNode status = info.putArray("SystemStatus");
        status.addArray().add("Role").add("primary");
        status.addArray().add("Strategy").add(args.get(args.indexOf("--strategy") + 1));
        status.addArray().add("Filters").add("health, port, containerslots, dependency, affinity, constraint");
        status.addArray().add("Nodes").add(Integer.toString(engines.size()));
        for (String engine : engines) {
            status.addArray().add(" " + engine.split(":", 2)[0]).add(engine);
            status.addArray().add("  └ Status").add("Healthy");
            status.addArray().add("  └ Containers").add("1 (1 Running, 0 Paused, 0 Stopped)");
        }
        return info;
    }
}
