package io.skep.drivers.digitalocean;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.Driver;
import io.skep.drivers.contract.InjectedFaults;
import io.skep.drivers.contract.MockCloud;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An in-process HTTP mock of DigitalOcean that follows the published OpenAPI specification and rejects anything outside
 * it.
 */
public final class FakeDigitalOcean implements MockCloud {

    public static final String TOKEN = "dop_v1_secret";
    private static final JsonMapper JSON = new JsonMapper();

    @SuppressWarnings("serial") // never serialized
    static final class ApiError extends RuntimeException {
        final int status;
        final String id;

        ApiError(int status, String id, String message) {
            super(message);
            this.status = status;
            this.id = id;
        }
    }

    private final HttpServer server;
    /** All resources by path, such as {@code droplets/7}. */
    final Map<String, Map<String, Object>> objects = new TreeMap<>();

    final List<String> requestLines = new ArrayList<>();
    final List<JsonNode> createRequests = new ArrayList<>();
    /** The request line whose next response is dropped after the request has been processed. */
    volatile String dropResponseTo = "";

    int dropletLimit = 10;
    private int lastId;

    final InjectedFaults faults = new InjectedFaults(Duration.ofSeconds(20), InjectedFaults.Token.FIXED);
    /** The collections for which the token has no scope. */
    final Set<String> forbidden = new HashSet<>();
    /** The read-only resources by path. */
    final Map<String, Map<String, Object>> catalog = new TreeMap<>(Map.of(
            "account", Map.of("email", "ops@example.com", "status", "active", "team", Map.of("name", "Ops")),
            "regions/fra1", Map.of("slug", "fra1", "available", true),
            "regions/nyc3", Map.of("slug", "nyc3", "available", true),
            "regions/nyc2", Map.of("slug", "nyc2", "available", false),
            "sizes/s-1vcpu-2gb", size("s-1vcpu-2gb", 1, 2048, 50, 12, "fra1", "nyc3"),
            "sizes/s-2vcpu-4gb", size("s-2vcpu-4gb", 2, 4096, 80, 24, "fra1"),
            "sizes/s-1vcpu-1gb", size("s-1vcpu-1gb", 1, 1024, 25, 6, "fra1", "nyc3"),
            "images/debian-13-x64", Map.of("slug", "debian-13-x64", "regions", List.of("fra1", "nyc3")),
            "images/4242", Map.of("min_disk_size", 80, "regions", List.of("nyc3")),
            "vpcs/vpc-1", Map.of("region", "nyc3")));

    private final Set<String> externalPaths = new HashSet<>();
    /** The names of the Droplets that run as guests, by path. */
    private final Map<String, String> guestNames = new ConcurrentHashMap<>();

    private volatile Optional<Guests> guests = Optional.empty();

    /** The {@code DropletID} and {@code SSHKeyID} of a machine that Docker Machine created. */
    public record ExternalIds(String dropletId, String keyId) {}

    public FakeDigitalOcean() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v2/", this::serve);
        server.start();
    }

    @Override
    public synchronized int objects() {
        return (int) objects.keySet().stream()
                .filter(path -> !externalPaths.contains(path))
                .count();
    }

    @Override
    public void runMachinesOn(Guests runner) {
        guests = Optional.of(runner);
    }

    public synchronized void limitDroplets(int limit) {
        dropletLimit = limit;
    }

    private static Map<String, Object> size(
            String slug, int cores, int memory, int disk, int price, String... regions) {
        return new TreeMap<>(Map.of(
                "slug", slug,
                "vcpus", cores,
                "memory", memory,
                "disk", disk,
                "price_monthly", price,
                "regions", List.of(regions)));
    }

    /** Takes a size out of every region. Its Droplets keep running. */
    public synchronized void sellOut(String size) {
        object("sizes/" + size).put("regions", List.of());
    }

    /** Returns a driver for this mock that waits in simulated time. */
    public Driver driver() {
        return new DigitalOceanDriver(
                environment(), JdkHttpTransport.forCloud(Optional.empty()), faults.time, faults.time);
    }

    /** Adds a running Droplet without tags and its SSH key, as Docker Machine creates them. */
    public synchronized ExternalIds addExternalMachine(String name, String publicAddress) {
        int id = ++lastId;
        int keyId = ++lastId;
        objects.put(
                "droplets/" + id,
                new TreeMap<>(Map.of(
                        "id",
                        id,
                        "name",
                        name,
                        "status",
                        "active",
                        "networks",
                        networks(publicAddress, "10.110.0." + id))));
        objects.put("ssh_keys/" + keyId, new TreeMap<>(Map.of("id", keyId, "name", name)));
        externalPaths.addAll(List.of("droplets/" + id, "ssh_keys/" + keyId));
        return new ExternalIds("" + id, "" + keyId);
    }

    /** Returns the number of Droplets and keys from {@link #addExternalMachine} that still exist. */
    public synchronized int externalObjects() {
        return objects.size() - objects();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "DIGITALOCEAN_TOKEN",
                TOKEN,
                "DIGITALOCEAN_API_URL",
                "http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Makes the token lack the scope for a kind of object, such as {@code sizes}. */
    public synchronized void forbid(String kind) {
        forbidden.add(kind);
    }

    List<Map<String, Object>> all(String kind) {
        return Stream.concat(objects.entrySet().stream(), catalog.entrySet().stream())
                .filter(entry -> entry.getKey().startsWith(kind + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void serve(HttpExchange exchange) throws IOException {
        byte[] content = exchange.getRequestBody().readAllBytes();
        String path =
                exchange.getRequestURI().getPath().substring("/v2/".length()).replace("account/keys", "ssh_keys");
        String line = exchange.getRequestMethod() + " " + path.replaceAll("/.*", "");
        int status;
        Object response;
        boolean lost = false;
        JsonNode request = content.length == 0 ? JSON.createObjectNode() : JSON.readTree(content);
        try {
            if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))
                    || faults.expiresToken()) {
                throw new ApiError(401, "unauthorized", "Unable to authenticate you");
            }
            if (faults.throttles()) {
                exchange.getResponseHeaders().add("retry-after", "" + faults.retryAfter.toSeconds());
                throw new ApiError(429, "too_many_requests", "API Rate limit exceeded.");
            }
            String createdPath;
            synchronized (this) {
                requestLines.add(line);
                if (forbidden.contains(path.replaceAll("/.*", ""))) {
                    throw new ApiError(403, "forbidden", "You are not authorized to perform this operation");
                }
                response = JSON.valueToTree(handle(exchange, path, request));
                createdPath = "droplets/" + lastId;
            }
            if (line.equals("POST droplets") && path.equals("droplets")) {
                guests.ifPresent(runner -> boot(runner, createdPath, request));
            } else if (line.equals("DELETE droplets")) {
                Optional.ofNullable(guestNames.remove(path))
                        .ifPresent(name -> guests.orElseThrow().remove(name));
            }
            lost = !line.startsWith("GET") && faults.losesResponse();
            status = exchange.getRequestMethod().equals("DELETE") ? 204 : 200;
        } catch (ApiError e) {
            status = e.status;
            response = Map.of("id", e.id, "message", String.valueOf(e.getMessage()));
        }
        if (lost || line.equals(dropResponseTo)) {
            dropResponseTo = "";
            exchange.close();
            return;
        }
        byte[] body = JSON.writeValueAsBytes(response);
        exchange.sendResponseHeaders(status, status == 204 ? -1 : body.length);
        exchange.getResponseBody().write(status == 204 ? new byte[0] : body);
        exchange.close();
    }

    private void boot(Guests runner, String path, JsonNode request) {
        String name = request.path("name").asString();
        Guests.Addresses addresses =
                runner.boot(name, request.path("user_data").asString("").getBytes(StandardCharsets.UTF_8));
        guestNames.put(path, name);
        synchronized (this) {
            object(path).put("networks", networks(addresses.publicAddress(), addresses.privateAddress()));
        }
    }

    private Object handle(HttpExchange exchange, String path, JsonNode body) {
        String collection = path.replaceAll("/.*", "");
        String kind = collection.replaceAll("s$", "");
        return switch (exchange.getRequestMethod() + (path.contains("/") ? " one" : "")) {
            case "GET" -> path.equals("account") ? Map.of(kind, account()) : page(collection, query(exchange));
            case "GET one" -> Map.of(kind, read(path));
            case "POST" -> Map.of(kind, create(collection, kind, body));
            case "POST one" -> runAction(path.replace("/actions", ""), body);
            case "PUT one" -> Map.of(kind, update(path, kind, body));
            case "DELETE one" -> delete(path);
            default -> throw new AssertionError("not in the specification: " + path);
        };
    }

    private Map<String, Object> account() {
        Map<String, Object> account = new TreeMap<>(object("account"));
        account.put("droplet_limit", dropletLimit);
        return account;
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    /** Returns one page of a list. Pages hold at most two items, whatever size was requested. */
    private Object page(String collection, Map<String, String> query) {
        if ((query.containsKey("name") || query.containsKey("type")) && query.containsKey("tag_name")) {
            throw new ApiError(422, "unprocessable_entity", "name and type cannot be combined with tag_name");
        }
        boolean gpus = query.getOrDefault("type", "").equals("gpus");
        List<Map<String, Object>> existing = all(collection).stream()
                .filter(each -> text(each, "size_slug").startsWith("gpu-") == gpus)
                .filter(each -> query.getOrDefault("name", text(each, "name")).equalsIgnoreCase(text(each, "name")))
                .filter(each -> !query.containsKey("tag_name") || tags(each).contains(query.get("tag_name")))
                .toList();
        int page = Integer.parseInt(query.getOrDefault("page", "1"));
        List<Map<String, Object>> matches = existing.stream()
                .filter(each -> !faults.isHidden(collection + "/" + each.get("id")))
                .toList();
        int size = faults.isPaginated() ? 1 : 2;
        boolean hasMore = matches.size() > page * size;
        if (!hasMore) {
            existing.forEach(each -> faults.omits(collection + "/" + each.get("id")));
        }
        return Map.of(
                collection,
                matches.stream().skip((page - 1L) * size).limit(size).toList(),
                "links",
                hasMore ? Map.of("pages", Map.of("next", "http://next")) : Map.of(),
                "meta",
                Map.of("total", matches.size()));
    }

    Map<String, Object> object(String path) {
        Map<String, Object> object = objects.getOrDefault(path, catalog.get(path));
        if (object == null) {
            throw new ApiError(404, "not_found", "The resource you requested could not be found.");
        }
        return object;
    }

    /** Returns a resource. A new Droplet becomes active only after it has been read once. */
    private Map<String, Object> read(String requested) {
        String path = findKey(requested.replace("ssh_keys/", "")).orElse(requested);
        if (faults.omits(path)) {
            throw new ApiError(404, "not_found", "The resource you requested could not be found.");
        }
        Map<String, Object> object = object(path);
        Map<String, Object> snapshot = new TreeMap<>(object);
        if (text(object, "status").equals("new")) {
            object.put("status", "active");
            object.put("locked", false);
        }
        return snapshot;
    }

    private Map<String, Object> create(String collection, String kind, JsonNode body) {
        RequestFields.rejectInvalid(kind, body);
        Map<String, Object> resource = new TreeMap<>();
        body.properties()
                .forEach(entry -> resource.put(entry.getKey(), JSON.convertValue(entry.getValue(), Object.class)));
        String id = kind.equals("tag") ? text(resource, "name") : "" + ++lastId;
        if (kind.equals("droplet")) {
            initDroplet(resource, body, id);
        } else if (kind.equals("firewall")) {
            requireTags(body);
        } else if (kind.equals("ssh_key")) {
            resource.put("fingerprint", DropletLoginKeys.fingerprint(text(resource, "public_key")));
            if (findKey(text(resource, "fingerprint")).isPresent()) {
                throw new ApiError(422, "unprocessable_entity", "SSH Key is already in use on your account");
            }
        }
        if (!objects.containsKey(collection + "/" + id)) {
            faults.created(collection + "/" + id);
        }
        resource.putIfAbsent("id", id);
        objects.put(collection + "/" + id, resource);
        return resource;
    }

    private void initDroplet(Map<String, Object> resource, JsonNode body, String id) {
        createRequests.add(body);
        if (body.path("user_data").asString("").getBytes(StandardCharsets.UTF_8).length > 64 * 1024) {
            throw new ApiError(422, "unprocessable_entity", "User data is too large");
        }
        for (JsonNode key : body.path("ssh_keys")) {
            String path =
                    key.isNumber() ? "ssh_keys/" + key : findKey(key.asString()).orElse("");
            if (!objects.containsKey(path) || faults.omits(path)) {
                throw new ApiError(
                        422,
                        "unprocessable_entity",
                        key.asString() + " are invalid key identifiers for Droplet creation.");
            }
        }
        if (forbidden.contains("images") || (forbidden.contains("vpcs") && body.has("vpc_uuid"))) {
            throw new ApiError(403, "forbidden", "You are not authorized to perform this operation");
        }
        Map<String, Object> size = catalog.getOrDefault("sizes/" + text(resource, "size"), Map.of());
        boolean offered = size.get("regions") instanceof List<?> regions && regions.contains(text(resource, "region"));
        if (faults.isOutOfCapacity() || (!size.isEmpty() && !offered)) {
            throw new ApiError(422, "unprocessable_entity", "Size is not available in this region.");
        }
        if (faults.isOverQuota() || all("droplets").size() >= dropletLimit) {
            throw new ApiError(
                    422, "unprocessable_entity", "creating this/these droplet(s) will exceed your droplet limit");
        }
        tags(resource).forEach(tag -> objects.putIfAbsent("tags/" + tag, new TreeMap<>(Map.of("name", tag))));
        resource.remove("user_data");
        resource.put("id", Integer.valueOf(id));
        resource.put("status", "new");
        resource.put("locked", true);
        resource.put("region", Map.of("slug", text(resource, "region")));
        resource.putIfAbsent("vpc_uuid", "default-vpc");
        resource.put("size_slug", text(resource, "size"));
        resource.put("image", Map.of("id", 77, "slug", text(resource, "image")));
        resource.put(
                "networks",
                Boolean.FALSE.equals(resource.get("public_networking"))
                        ? Map.of("v4", List.of(network("private", "10.110.0." + id)))
                        : networks("203.0.113." + id, "10.110.0." + id));
    }

    private Optional<String> findKey(String fingerprint) {
        return all("ssh_keys").stream()
                .filter(key -> text(key, "fingerprint").equals(fingerprint))
                .map(key -> "ssh_keys/" + key.get("id"))
                .findFirst();
    }

    private static Map<String, Object> networks(String publicAddress, String privateAddress) {
        return Map.of("v4", List.of(network("private", privateAddress), network("public", publicAddress)));
    }

    private void requireUnlocked(String path) {
        if (text(object(path), "locked").equals("true")) {
            throw new ApiError(422, "unprocessable_entity", "Droplet already has a pending event.");
        }
    }

    private static Map<String, String> network(String type, String address) {
        return Map.of("type", type, "ip_address", address);
    }

    private Object runAction(String path, JsonNode action) {
        requireUnlocked(path);
        String status = text(object(path), "status");
        if (!Set.of("power_on off", "shutdown active", "power_off active")
                .contains(action.path("type").asString("") + " " + status)) {
            throw new ApiError(422, "unprocessable_entity", "Droplet cannot do that now");
        }
        object(path).put("status", status.equals("off") ? "active" : "off");
        if (status.equals("off") && faults.changesAddressOnStart()) {
            object(path)
                    .put(
                            "networks",
                            networks(
                                    "198.51.100." + ++lastId,
                                    "10.110.0." + object(path).get("id")));
        }
        return Map.of("action", Map.of("status", "in-progress"));
    }

    private Map<String, Object> update(String path, String kind, JsonNode body) {
        RequestFields.rejectInvalid(kind, body);
        requireTags(body);
        body.properties()
                .forEach(entry -> object(path).put(entry.getKey(), JSON.convertValue(entry.getValue(), Object.class)));
        return object(path);
    }

    private Object delete(String path) {
        requireUnlocked(path);
        objects.remove(path);
        return Map.of();
    }

    /** Rejects a firewall that refers to an unknown tag, as a target or as a source. */
    private void requireTags(JsonNode firewall) {
        Stream<JsonNode> sources = firewall.path("inbound_rules")
                .valueStream()
                .map(rule -> rule.path("sources").path("tags"));
        Stream.concat(Stream.of(firewall.path("tags")), sources)
                .flatMap(JsonNode::valueStream)
                .forEach(tag -> {
                    if (!objects.containsKey("tags/" + tag.asString())) {
                        throw new ApiError(422, "unprocessable_entity", "tag " + tag + " does not exist");
                    }
                });
    }

    private static List<String> tags(Map<String, Object> object) {
        return object.get("tags") instanceof List<?> tags
                ? tags.stream().map(String::valueOf).toList()
                : List.of();
    }

    private static String text(Map<String, Object> object, String name) {
        return Objects.toString(object.get(name), "");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
