package io.skep.swarm.engineapi;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** A path of the API with its query, without the version: {@code /services/redis/update?version=12}. */
public record ApiPath(String path) {

    /** A path whose parts after the first are escaped: {@code Route.to("/services", name)}. */
    public static ApiPath to(String start, String... parts) {
        StringBuilder path = new StringBuilder(start);
        for (String part : parts) {
            path.append('/').append(escaped(part));
        }
        return new ApiPath(path.toString());
    }

    /** This with one more query parameter. */
    public ApiPath with(String name, String value) {
        return new ApiPath(path + (path.contains("?") ? "&" : "?") + escaped(name) + "=" + escaped(value));
    }

    /** This with the {@code filters} parameter, a JSON map of lists. */
    public ApiPath filtered(Map<String, List<String>> filters) {
        ObjectNode document = EngineJson.object();
        filters.forEach((name, values) -> values.forEach(document.withArray(name)::add));
        return with("filters", EngineJson.write(document));
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return path;
    }
}
