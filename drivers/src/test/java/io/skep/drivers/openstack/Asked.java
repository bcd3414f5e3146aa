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
record Asked(String method, String path, Map<String, String> query, JsonNode body) {

    static final JsonMapper JSON = new JsonMapper();

    static Asked read(HttpExchange exchange, String beginning) throws IOException {
        Map<String, String> query = new TreeMap<>();
        for (String pair : Optional.ofNullable(exchange.getRequestURI().getRawQuery())
                .orElse("")
                .split("&", -1)) {
            String[] both = pair.split("=", 2);
            if (both.length == 2) {
                query.put(decoded(both[0]), decoded(both[1]));
            }
        }
        byte[] content = exchange.getRequestBody().readAllBytes();
        return new Asked(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath().substring(beginning.length()),
                query,
                content.length == 0 ? JSON.createObjectNode() : JSON.readTree(content));
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Returns the method and the path with each ID replaced by an asterisk. */
    String line() {
        List<String> words = Arrays.asList(path.substring(1).split("/", -1));
        return method + " /" + words.getFirst()
                + (words.size() > 1 ? words.get(1).equals("detail") ? "/detail" : "/*" : "")
                + (words.size() > 2 ? "/" + words.get(2) : "");
    }

    String id() {
        return path.split("/", 4)[2];
    }

    /** Returns the fields of an object that are not among the allowed ones. */
    static List<String> unknown(JsonNode object, Set<String> known) {
        return object.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> !known.contains(name))
                .toList();
    }
}
