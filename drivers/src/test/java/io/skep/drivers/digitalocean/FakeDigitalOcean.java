package io.skep.drivers.digitalocean;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An in-process HTTP mock of DigitalOcean that follows the published OpenAPI specification and rejects anything outside
 * it.
 */
final class FakeDigitalOcean implements AutoCloseable {

    static final String TOKEN = "dop_v1_secret";
    private static final JsonMapper JSON = new JsonMapper();
    private static final Map<String, Set<String>> ALLOWED_FIELDS = Map.of(
            "tag", Set.of("name"),
            "firewall", Set.of("name", "tags", "droplet_ids", "inbound_rules", "outbound_rules"),
            "droplet",
                    Set.of(
                            "name",
                            "region",
                            "size",
                            "image",
                            "ssh_keys",
                            "backups",
                            "ipv6",
                            "monitoring",
                            "tags",
                            "user_data",
                            "vpc_uuid"));

    @SuppressWarnings("serial") // never serialized
    private static final class ApiError extends RuntimeException {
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

    FakeDigitalOcean() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v2/", this::serve);
        server.start();
    }

    Map<String, String> environment() {
        return Map.of(
                "DIGITALOCEAN_TOKEN",
                TOKEN,
                "DIGITALOCEAN_API_URL",
                "http://127.0.0.1:" + server.getAddress().getPort());
    }

    List<Map<String, Object>> all(String kind) {
        return objects.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(kind + "/"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void serve(HttpExchange exchange) throws IOException {
        byte[] content = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath().substring("/v2/".length());
        String line = exchange.getRequestMethod() + " " + path.replaceAll("/.*", "");
        int status;
        Object response;
        try {
            if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                throw new ApiError(401, "unauthorized", "Unable to authenticate you");
            }
            synchronized (this) {
                requestLines.add(line);
                response =
                        handle(exchange, path, content.length == 0 ? JSON.createObjectNode() : JSON.readTree(content));
            }
            status = exchange.getRequestMethod().equals("DELETE") ? 204 : 200;
        } catch (ApiError e) {
            status = e.status;
            response = Map.of("id", e.id, "message", String.valueOf(e.getMessage()));
        }
        if (line.equals(dropResponseTo)) {
            dropResponseTo = "";
            exchange.close();
            return;
        }
        byte[] body = JSON.writeValueAsBytes(response);
        exchange.sendResponseHeaders(status, status == 204 ? -1 : body.length);
        exchange.getResponseBody().write(status == 204 ? new byte[0] : body);
        exchange.close();
    }

    private Object handle(HttpExchange exchange, String path, JsonNode body) {
        String collection = path.replaceAll("/.*", "");
        String kind = collection.replaceAll("s$", "");
        return switch (exchange.getRequestMethod() + (path.contains("/") ? " one" : "")) {
            case "GET" -> page(collection, query(exchange));
            case "GET one" -> Map.of(kind, read(path));
            case "POST" -> Map.of(kind, create(collection, kind, body));
            case "POST one" -> runAction(path.replace("/actions", ""), body);
            case "PUT one" -> Map.of(kind, update(path, kind, body));
            case "DELETE one" -> delete(path);
            default -> throw new AssertionError("not in the specification: " + path);
        };
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    /** Returns one page of a list. Pages hold two items, whatever size was requested. */
    private Object page(String collection, Map<String, String> query) {
        if (query.containsKey("name") && query.containsKey("tag_name")) {
            throw new ApiError(422, "unprocessable_entity", "name cannot be combined with tag_name");
        }
        List<Map<String, Object>> matches = all(collection).stream()
                .filter(each -> query.getOrDefault("name", text(each, "name")).equalsIgnoreCase(text(each, "name")))
                .filter(each -> !query.containsKey("tag_name") || tags(each).contains(query.get("tag_name")))
                .toList();
        int page = Integer.parseInt(query.getOrDefault("page", "1"));
        boolean hasMore = matches.size() > page * 2;
        return Map.of(
                collection,
                matches.stream().skip(page * 2L - 2).limit(2).toList(),
                "links",
                hasMore ? Map.of("pages", Map.of("next", "http://next")) : Map.of(),
                "meta",
                Map.of("total", matches.size()));
    }

    Map<String, Object> object(String path) {
        Map<String, Object> object = objects.get(path);
        if (object == null) {
            throw new ApiError(404, "not_found", "The resource you requested could not be found.");
        }
        return object;
    }

    /** Returns a resource. A new Droplet becomes active only after it has been read once. */
    private Map<String, Object> read(String path) {
        Map<String, Object> object = object(path);
        Map<String, Object> snapshot = new TreeMap<>(object);
        if (text(object, "status").equals("new")) {
            object.put("status", "active");
        }
        return snapshot;
    }

    private Map<String, Object> create(String collection, String kind, JsonNode body) {
        rejectUnknownFields(kind, body);
        Map<String, Object> resource = new TreeMap<>();
        body.properties()
                .forEach(entry -> resource.put(entry.getKey(), JSON.convertValue(entry.getValue(), Object.class)));
        String id = kind.equals("tag") ? text(resource, "name") : "" + ++lastId;
        if (kind.equals("droplet")) {
            initDroplet(resource, body, id);
        } else if (kind.equals("firewall")) {
            requireTags(body);
        }
        resource.putIfAbsent("id", id);
        objects.put(collection + "/" + id, resource);
        return resource;
    }

    private void initDroplet(Map<String, Object> resource, JsonNode body, String id) {
        createRequests.add(body);
        if (all("droplets").size() >= dropletLimit) {
            throw new ApiError(
                    422, "unprocessable_entity", "creating this/these droplet(s) will exceed your droplet limit");
        }
        tags(resource).forEach(tag -> objects.putIfAbsent("tags/" + tag, new TreeMap<>(Map.of("name", tag))));
        resource.remove("user_data");
        resource.put("id", Integer.valueOf(id));
        resource.put("status", "new");
        resource.put("region", Map.of("slug", text(resource, "region")));
        resource.put("size_slug", text(resource, "size"));
        resource.put("image", Map.of("id", 77, "slug", text(resource, "image")));
        resource.put(
                "networks",
                Map.of("v4", List.of(network("private", "10.110.0." + id), network("public", "203.0.113." + id))));
    }

    private static Map<String, String> network(String type, String address) {
        return Map.of("type", type, "ip_address", address);
    }

    private Object runAction(String path, JsonNode action) {
        String status = text(object(path), "status");
        if (!Set.of("power_on off", "shutdown active")
                .contains(action.path("type").asString("") + " " + status)) {
            throw new ApiError(422, "unprocessable_entity", "Droplet cannot do that now");
        }
        object(path).put("status", status.equals("off") ? "active" : "off");
        return Map.of("action", Map.of("status", "in-progress"));
    }

    private Map<String, Object> update(String path, String kind, JsonNode body) {
        rejectUnknownFields(kind, body);
        requireTags(body);
        body.properties()
                .forEach(entry -> object(path).put(entry.getKey(), JSON.convertValue(entry.getValue(), Object.class)));
        return object(path);
    }

    private Object delete(String path) {
        object(path);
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

    private static void rejectUnknownFields(String kind, JsonNode body) {
        Set<String> allowed = Objects.requireNonNull(ALLOWED_FIELDS.get(kind), kind);
        body.properties().forEach(entry -> {
            if (!allowed.contains(entry.getKey())) {
                throw new ApiError(422, "unprocessable_entity", entry.getKey() + " is not a permitted attribute");
            }
        });
        Stream.concat(body.path("tags").valueStream(), kind.equals("tag") ? Stream.of(body.path("name")) : Stream.of())
                .forEach(tag -> {
                    if (!tag.asString().matches("[a-zA-Z0-9_:-]{1,255}")) {
                        throw new ApiError(
                                422,
                                "unprocessable_entity",
                                "Tag names may only include letters, numbers, colons, dashes and underscores");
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
