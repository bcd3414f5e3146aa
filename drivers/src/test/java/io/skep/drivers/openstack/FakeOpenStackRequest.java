package io.skep.drivers.openstack;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request to a mock OpenStack service.
 *
 * @param path the path without the service's prefix, such as {@code /servers/s1}
 */
record FakeOpenStackRequest(String method, String path, Map<String, String> query, JsonNode body) {

    static final JsonMapper JSON = new JsonMapper();

    static FakeOpenStackRequest read(HttpExchange exchange, String prefix) throws IOException {
        Map<String, String> query = new TreeMap<>();
        for (String pair : Optional.ofNullable(exchange.getRequestURI().getRawQuery())
                .orElse("")
                .split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                query.put(decode(parts[0]), decode(parts[1]));
            }
        }
        byte[] content = exchange.getRequestBody().readAllBytes();
        return new FakeOpenStackRequest(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath().substring(prefix.length()),
                query,
                content.length == 0 ? JSON.createObjectNode() : JSON.readTree(content));
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Returns the method and the path with each ID replaced by an asterisk. */
    String requestLine() {
        List<String> segments = Arrays.asList(path.substring(1).split("/", -1));
        return method + " /" + segments.getFirst()
                + (segments.size() > 1 ? segments.get(1).equals("detail") ? "/detail" : "/*" : "")
                + (segments.size() > 2 ? "/" + segments.get(2) : "");
    }

    String id() {
        return path.split("/", 4)[2];
    }

    /** Returns the fields of an object that are not among the allowed ones. */
    static List<String> unknownFields(JsonNode object, Set<String> allowed) {
        return object.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> !allowed.contains(name))
                .toList();
    }
}
