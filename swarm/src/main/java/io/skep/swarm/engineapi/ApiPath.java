package io.skep.swarm.engineapi;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * An Engine API path with its query string but without the version prefix, such as {@code
 * /services/redis/update?version=12}.
 */
public record ApiPath(String path) {

    /** Creates a path from a literal prefix and URL-encoded segments, as in {@code ApiPath.to("/services", name)}. */
    public static ApiPath to(String prefix, String... segments) {
        StringBuilder path = new StringBuilder(prefix);
        for (String segment : segments) {
            path.append('/').append(urlEncode(segment));
        }
        return new ApiPath(path.toString());
    }

    /** Returns a copy with an additional query parameter. */
    public ApiPath with(String name, String value) {
        return new ApiPath(path + (path.contains("?") ? "&" : "?") + urlEncode(name) + "=" + urlEncode(value));
    }

    /** Returns a copy with the {@code filters} parameter, which is a JSON map of lists. */
    public ApiPath withFilters(Map<String, List<String>> filters) {
        ObjectNode document = EngineJson.object();
        filters.forEach((name, values) -> values.forEach(document.withArray(name)::add));
        return with("filters", EngineJson.write(document));
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return path;
    }
}
