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
    private static final Map<String, Set<String>> KNOWN = Map.of(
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
    private static final class Refusal extends RuntimeException {
        final int status;
        final String id;

        Refusal(int status, String id, String message) {
            super(message);
            this.status = status;
            this.id = id;
        }
    }

    private final HttpServer server;
    /** All resources by path, such as {@code droplets/7}. */
    final Map<String, Map<String, Object>> objects = new TreeMap<>();

    final List<String> lines = new ArrayList<>();
    final List<JsonNode> created = new ArrayList<>();
    /** The request line whose next response is dropped after the request has been processed. */
    volatile String losing = "";

    int limit = 10;
    private int numbers;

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
        Object answer;
        try {
            if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                throw new Refusal(401, "unauthorized", "Unable to authenticate you");
            }
            synchronized (this) {
                lines.add(line);
                answer = answer(exchange, path, content.length == 0 ? JSON.createObjectNode() : JSON.readTree(content));
            }
            status = exchange.getRequestMethod().equals("DELETE") ? 204 : 200;
        } catch (Refusal refusal) {
            status = refusal.status;
            answer = Map.of("id", refusal.id, "message", String.valueOf(refusal.getMessage()));
        }
        if (line.equals(losing)) {
            losing = "";
            exchange.close();
            return;
        }
        byte[] body = JSON.writeValueAsBytes(answer);
        exchange.sendResponseHeaders(status, status == 204 ? -1 : body.length);
        exchange.getResponseBody().write(status == 204 ? new byte[0] : body);
        exchange.close();
    }

    private Object answer(HttpExchange exchange, String path, JsonNode body) {
        String many = path.replaceAll("/.*", "");
        String one = many.replaceAll("s$", "");
        return switch (exchange.getRequestMethod() + (path.contains("/") ? " one" : "")) {
            case "GET" -> page(many, query(exchange));
            case "GET one" -> Map.of(one, looked(path));
            case "POST" -> Map.of(one, create(many, one, body));
            case "POST one" -> act(path.replace("/actions", ""), body);
            case "PUT one" -> Map.of(one, change(path, one, body));
            case "DELETE one" -> delete(path);
            default -> throw new AssertionError("not in the specification: " + path);
        };
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] both = pair.split("=", 2);
            query.put(both[0], URLDecoder.decode(both[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    /** Returns one page of a list. Pages hold two items, whatever size was requested. */
    private Object page(String many, Map<String, String> query) {
        if (query.containsKey("name") && query.containsKey("tag_name")) {
            throw new Refusal(422, "unprocessable_entity", "name cannot be combined with tag_name");
        }
        List<Map<String, Object>> fitting = all(many).stream()
                .filter(each -> query.getOrDefault("name", text(each, "name")).equalsIgnoreCase(text(each, "name")))
                .filter(each -> !query.containsKey("tag_name") || tags(each).contains(query.get("tag_name")))
                .toList();
        int page = Integer.parseInt(query.getOrDefault("page", "1"));
        boolean more = fitting.size() > page * 2;
        return Map.of(
                many,
                fitting.stream().skip(page * 2L - 2).limit(2).toList(),
                "links",
                more ? Map.of("pages", Map.of("next", "http://next")) : Map.of(),
                "meta",
                Map.of("total", fitting.size()));
    }

    Map<String, Object> object(String path) {
        Map<String, Object> object = objects.get(path);
        if (object == null) {
            throw new Refusal(404, "not_found", "The resource you requested could not be found.");
        }
        return object;
    }

    /** Returns a resource. A new Droplet becomes active only after it has been read once. */
    private Map<String, Object> looked(String path) {
        Map<String, Object> object = object(path);
        Map<String, Object> shown = new TreeMap<>(object);
        if (text(object, "status").equals("new")) {
            object.put("status", "active");
        }
        return shown;
    }

    private Map<String, Object> create(String many, String kind, JsonNode body) {
        refuseUnknown(kind, body);
        Map<String, Object> made = new TreeMap<>();
        body.properties().forEach(entry -> made.put(entry.getKey(), JSON.convertValue(entry.getValue(), Object.class)));
        String id = kind.equals("tag") ? text(made, "name") : "" + ++numbers;
        if (kind.equals("droplet")) {
            droplet(made, body, id);
        } else if (kind.equals("firewall")) {
            needTags(body);
        }
        made.putIfAbsent("id", id);
        objects.put(many + "/" + id, made);
        return made;
    }

    private void droplet(Map<String, Object> made, JsonNode body, String id) {
        created.add(body);
        if (all("droplets").size() >= limit) {
            throw new Refusal(
                    422, "unprocessable_entity", "creating this/these droplet(s) will exceed your droplet limit");
        }
        tags(made).forEach(tag -> objects.putIfAbsent("tags/" + tag, new TreeMap<>(Map.of("name", tag))));
        made.remove("user_data");
        made.put("id", Integer.valueOf(id));
        made.put("status", "new");
        made.put("region", Map.of("slug", text(made, "region")));
        made.put("size_slug", text(made, "size"));
        made.put("image", Map.of("id", 77, "slug", text(made, "image")));
        made.put(
                "networks",
                Map.of("v4", List.of(network("private", "10.110.0." + id), network("public", "203.0.113." + id))));
    }

    private static Map<String, String> network(String type, String address) {
        return Map.of("type", type, "ip_address", address);
    }

    private Object act(String path, JsonNode action) {
        String status = text(object(path), "status");
        if (!Set.of("power_on off", "shutdown active")
                .contains(action.path("type").asString("") + " " + status)) {
            throw new Refusal(422, "unprocessable_entity", "Droplet cannot do that now");
        }
        object(path).put("status", status.equals("off") ? "active" : "off");
        return Map.of("action", Map.of("status", "in-progress"));
    }

    private Map<String, Object> change(String path, String kind, JsonNode body) {
        refuseUnknown(kind, body);
        needTags(body);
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
    private void needTags(JsonNode firewall) {
        Stream<JsonNode> sources = firewall.path("inbound_rules")
                .valueStream()
                .map(rule -> rule.path("sources").path("tags"));
        Stream.concat(Stream.of(firewall.path("tags")), sources)
                .flatMap(JsonNode::valueStream)
                .forEach(tag -> {
                    if (!objects.containsKey("tags/" + tag.asString())) {
                        throw new Refusal(422, "unprocessable_entity", "tag " + tag + " does not exist");
                    }
                });
    }

    private static void refuseUnknown(String kind, JsonNode body) {
        Set<String> known = Objects.requireNonNull(KNOWN.get(kind), kind);
        body.properties().forEach(entry -> {
            if (!known.contains(entry.getKey())) {
                throw new Refusal(422, "unprocessable_entity", entry.getKey() + " is not a permitted attribute");
            }
        });
        Stream.concat(body.path("tags").valueStream(), kind.equals("tag") ? Stream.of(body.path("name")) : Stream.of())
                .forEach(tag -> {
                    if (!tag.asString().matches("[a-zA-Z0-9_:-]{1,255}")) {
                        throw new Refusal(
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
