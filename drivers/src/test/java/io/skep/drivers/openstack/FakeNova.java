package io.skep.drivers.openstack;

import io.skep.drivers.contract.InjectedFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Mocks the parts of the Nova 2.1 API that hosts need (servers, flavors and images), following the Compute API
 * reference and the behavior of Nova 31. An action only sets a server's task, which ends at the second read.
 */
final class FakeNova {

    private static final Set<String> SERVER_FIELDS = Set.of(
            "name",
            "imageRef",
            "flavorRef",
            "networks",
            "metadata",
            "user_data",
            "availability_zone",
            "config_drive",
            "block_device_mapping_v2",
            "key_name",
            "security_groups",
            "adminPass");
    private static final int PAGE_SIZE = 2;
    private static final int MAX_INSTANCES = 10;
    private static final Map<String, Integer> CORES_BY_FLAVOR = Map.of("1", 8, "2", 1, "3", 2);
    private static final String NO_HOST = "No valid host was found. There are not enough hosts available.";

    private static final String TASK = "OS-EXT-STS:task_state";
    private static final List<Map<String, Object>> FLAVORS = List.of(
            flavor("1", "large", 8, 16384, 40), flavor("2", "tiny", 1, 512, 10), flavor("3", "small", 2, 2048, 20));

    /** What an action needs a server's status to be, the task that it starts, and the status after that task. */
    private record Transition(Set<String> from, String task, String to) {}

    private static final Map<String, Transition> ACTIONS = Map.of(
            "os-stop", new Transition(Set.of("ACTIVE", "ERROR"), "powering-off", "SHUTOFF"),
            "os-start", new Transition(Set.of("SHUTOFF"), "powering-on", "ACTIVE"),
            "unpause", new Transition(Set.of("PAUSED"), "unpausing", "ACTIVE"),
            "resume", new Transition(Set.of("SUSPENDED"), "resuming", "ACTIVE"),
            "reboot", new Transition(Set.of("ACTIVE", "SHUTOFF", "ERROR"), "rebooting_hard", "ACTIVE"));

    final Map<String, Map<String, Object>> servers = new TreeMap<>();
    final List<JsonNode> createRequests = new ArrayList<>();
    private final FakeNeutron neutron;
    private final InjectedFaults faults;
    private final Map<String, Integer> coresByServer = new TreeMap<>();
    private final Map<String, Integer> readCounts = new TreeMap<>();
    private final Map<String, String> statusAfterTask = new TreeMap<>();
    String fault = "";

    /** Whether actions end without an effect, as they do on a broken hypervisor. */
    boolean actionsFail;

    /** Whether the first read after an action shows the server as it was before, as a lagging replica does. */
    boolean readsLag;

    private final Map<String, Map<String, Object>> staleViews = new TreeMap<>();

    final Set<String> locked = new TreeSet<>();

    /** The project's quota of cores, or -1 for none. */
    int maxCores = -1;

    final Set<String> keyPairs = new TreeSet<>();
    private int lastId;

    FakeNova(FakeNeutron neutron, InjectedFaults faults) {
        this.neutron = neutron;
        this.faults = faults;
    }

    Reply handle(FakeOpenStackRequest request) {
        return switch (request.requestLine()) {
            case "GET /servers/detail" -> list(request.query());
            case "GET /servers/*" -> Reply.of(200, "server", read(request.id()));
            case "POST /servers" -> create(request.body().path("server"));
            case "DELETE /servers/*" -> delete(request.id());
            case "POST /servers/*/metadata" ->
                updateMetadata(request.id(), request.body().path("metadata"));
            case "POST /servers/*/action" -> runAction(request.id(), request.body());
            case "DELETE /os-keypairs/*" -> {
                if (!keyPairs.remove(request.id())) {
                    throw Reply.novaError(404, "itemNotFound", "Keypair " + request.id() + " not found");
                }
                yield Reply.empty(202);
            }
            case "GET /os-availability-zone" ->
                Reply.of(
                        200,
                        "availabilityZoneInfo",
                        Stream.of("north-1", "north-2")
                                .map(zone -> Map.of("zoneName", zone, "zoneState", Map.of("available", true)))
                                .toList());
            case "GET /limits" -> Reply.of(200, "limits", Map.of("rate", List.of(), "absolute", absoluteLimits()));
            case "GET /flavors/detail" -> Reply.of(200, "flavors", FLAVORS);
            case "GET /flavors/*" ->
                FLAVORS.stream()
                        .filter(flavor -> request.id().equals(flavor.get("id")))
                        .map(flavor -> Reply.of(200, "flavor", flavor))
                        .findFirst()
                        .orElseThrow(() -> Reply.novaError(404, "itemNotFound", "Flavor could not be found."));
            case "GET /images/detail" ->
                Reply.of(
                        200,
                        "images",
                        List.of(
                                image("i1", "debian-13-a", "2026-01-01T00:00:00Z"),
                                image("i2", "debian-13-b", "2026-06-01T00:00:00Z"),
                                Map.of(
                                        "id", "i3", "name", "windows", "status", "ACTIVE", "minRam", 2048, "minDisk",
                                        10)));
            default -> throw new AssertionError("unexpected Nova request: " + request);
        };
    }

    private Map<String, Integer> absoluteLimits() {
        return Map.of(
                "maxTotalInstances",
                MAX_INSTANCES,
                "totalInstancesUsed",
                servers.size(),
                "maxTotalCores",
                maxCores,
                "totalCoresUsed",
                coresInUse(),
                "maxTotalRAMSize",
                -1);
    }

    private int coresInUse() {
        return servers.keySet().stream()
                .mapToInt(id -> coresByServer.getOrDefault(id, 0))
                .sum();
    }

    Map<String, Object> server(String id) {
        Map<String, Object> server = servers.get(id);
        if (server == null) {
            throw Reply.novaError(404, "itemNotFound", "Instance " + id + " could not be found.");
        }
        return server;
    }

    /** Lists servers in pages. The name filter is a regular expression. */
    private Reply list(Map<String, String> query) {
        Pattern name = Pattern.compile(query.getOrDefault("name", ""));
        List<Map<String, Object>> matches = servers.values().stream()
                .filter(server ->
                        name.matcher(Objects.toString(server.get("name"))).find())
                .filter(server -> Objects.toString(server.get("id")).compareTo(query.getOrDefault("marker", "")) > 0)
                .toList();
        if (matches.size() <= PAGE_SIZE) {
            return Reply.of(200, "servers", matches);
        }
        String next = "http://elsewhere/servers/detail?name=" + name + "&marker="
                + matches.get(PAGE_SIZE - 1).get("id");
        return new Reply(
                200,
                Map.of(
                        "servers",
                        matches.subList(0, PAGE_SIZE),
                        "servers_links",
                        List.of(Map.of("rel", "next", "href", next))));
    }

    /** Starts a task, as an action by another client does. */
    void startTask(String id, String task, String resultingStatus) {
        if (readsLag) {
            staleViews.put(id, new TreeMap<>(server(id)));
        }
        server(id).put(TASK, task);
        statusAfterTask.put(id, resultingStatus);
        readCounts.remove(id);
    }

    private Map<String, Object> read(String id) {
        Map<String, Object> stale = staleViews.remove(id);
        if (stale != null) {
            return stale;
        }
        Map<String, Object> server = server(id);
        if (server.containsKey(TASK) && readCounts.merge(id, 1, Integer::sum) % 2 == 0) {
            endTask(id, server);
        }
        return server(id);
    }

    private void endTask(String id, Map<String, Object> server) {
        server.remove(TASK);
        String status = Objects.requireNonNull(statusAfterTask.remove(id));
        server.put("status", status);
        if (status.equals("ACTIVE")) {
            server.put("OS-SRV-USG:launched_at", "2026-12-01T10:00:00.000000");
        } else if (status.equals("DELETED")) {
            servers.remove(id);
            neutron.detachPorts(id);
        }
    }

    private void requireState(String id, String action, Set<String> statuses) {
        Map<String, Object> server = server(id);
        if (server.containsKey(TASK) || !statuses.contains(String.valueOf(server.get("status")))) {
            String state =
                    server.containsKey(TASK) ? "task_state " + server.get(TASK) : "vm_state " + server.get("status");
            throw Reply.novaError(
                    409, "conflictingRequest", "Cannot '" + action + "' instance " + id + " while it is in " + state);
        }
    }

    private Reply create(JsonNode server) {
        createRequests.add(server);
        List<String> unknown = FakeOpenStackRequest.unknownFields(server, SERVER_FIELDS);
        if (!unknown.isEmpty()) {
            throw Reply.novaError(
                    400, "badRequest", "Additional properties are not allowed (" + unknown + " were unexpected)");
        }
        if (server.path("user_data").asString("").length() > 65535) {
            throw Reply.novaError(400, "badRequest", "Invalid input: too long");
        }
        Map<String, Object> metadata = toStringMap(server.path("metadata"));
        int quota = faults.isOverQuota() ? 0 : MAX_INSTANCES;
        if (servers.size() >= quota) {
            throw Reply.novaError(
                    403,
                    "forbidden",
                    "Quota exceeded for instances: Requested 1, but already used " + quota + " of " + quota
                            + " instances");
        }
        int cores = CORES_BY_FLAVOR.getOrDefault(server.path("flavorRef").asString(""), 0);
        if (maxCores >= 0 && coresInUse() + cores > maxCores) {
            throw Reply.novaError(403, "forbidden", "Quota exceeded for cores: Requested " + cores);
        }
        String failure = faults.isOutOfCapacity() ? NO_HOST : fault;
        String id = "s" + ++lastId;
        String address =
                neutron.attachPort(server.path("networks").path(0).path("port").asString(""), id);
        TreeMap<String, Object> stored = new TreeMap<>(Map.of(
                "id",
                id,
                "name",
                server.path("name").asString(),
                "status",
                "BUILD",
                "flavor",
                Map.of("id", server.path("flavorRef").asString("")),
                "metadata",
                metadata,
                "addresses",
                Map.of("inner", List.of(Map.of("addr", address, "version", 4, "OS-EXT-IPS:type", "fixed")))));
        stored.put(
                "OS-EXT-AZ:availability_zone", server.path("availability_zone").asString("nova"));
        if (!failure.isEmpty()) {
            stored.put("fault", Map.of("code", 500, "message", failure));
        }
        servers.put(id, stored);
        coresByServer.put(id, cores);
        startTask(id, "spawning", failure.isEmpty() ? "ACTIVE" : "ERROR");
        return Reply.of(202, "server", Map.of("id", id, "adminPass", "never-shown", "links", List.of()));
    }

    private Reply delete(String id) {
        if (locked.contains(id)) {
            throw Reply.novaError(409, "conflictingRequest", "Instance " + id + " is locked");
        }
        startTask(id, "deleting", "DELETED");
        return Reply.empty(204);
    }

    private static Map<String, Object> toStringMap(JsonNode metadata) {
        TreeMap<String, Object> texts = new TreeMap<>();
        metadata.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString()));
        texts.forEach((key, value) -> {
            if (!key.matches("[a-zA-Z0-9_:. -]{1,255}") || value.toString().length() > 255) {
                throw Reply.novaError(400, "badRequest", "Invalid input for field/attribute " + key);
            }
        });
        return texts;
    }

    @SuppressWarnings("unchecked") // create() stores a map here
    private Reply updateMetadata(String id, JsonNode metadata) {
        requireState(id, "update metadata", Set.of("ACTIVE", "PAUSED", "SUSPENDED", "SHUTOFF"));
        Map<String, Object> merged =
                (Map<String, Object>) Objects.requireNonNull(server(id).get("metadata"));
        merged.putAll(toStringMap(metadata));
        return Reply.of(200, "metadata", merged);
    }

    private Reply runAction(String id, JsonNode action) {
        String actionName = action.properties().iterator().next().getKey();
        Transition transition = Objects.requireNonNull(ACTIONS.get(actionName));
        requireState(id, actionName, transition.from());
        startTask(id, transition.task(), actionsFail ? String.valueOf(server(id).get("status")) : transition.to());
        if (faults.changesAddressOnStart() && actionName.equals("os-start")) {
            neutron.setFloatingAddress(id, "192.0.2." + ++lastId);
        }
        return Reply.empty(202);
    }

    private static Map<String, Object> flavor(String id, String name, int cpus, int memory, int disk) {
        return Map.of("id", id, "name", name, "vcpus", cpus, "ram", memory, "disk", disk);
    }

    private static Map<String, Object> image(String id, String name, String createdAt) {
        return Map.of("id", id, "name", name, "created", createdAt, "status", "ACTIVE");
    }
}
