package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the registries that a fake engine can reach. By default every image exists and has no digest or platforms.
 */
public final class FakeRegistry {

    private final Map<String, FakeResponse> responses = new ConcurrentHashMap<>();
    private final List<String> authHeaders = Collections.synchronizedList(new ArrayList<>());

    /** Stubs the digest of an image and the platforms that it supports, such as {@code linux/amd64}. */
    public void stubImage(String image, String digest, String... platforms) {
        ObjectNode body = EngineJson.object();
        body.putObject("Descriptor").put("digest", digest);
        ArrayNode list = body.putArray("Platforms");
        for (String platform : platforms) {
            String[] parts = platform.split("/", 2);
            list.addObject().put("os", parts[0]).put("architecture", parts[1]);
        }
        responses.put(image, FakeResponse.ok(body));
    }

    /** Answers from now on that there is no such image. */
    public void removeImage(String image) {
        responses.put(image, FakeResponse.error(404, "manifest unknown: manifest unknown"));
    }

    /** Denies access to an image from now on. */
    public void denyImage(String image, String reason) {
        responses.put(image, FakeResponse.error(403, reason));
    }

    /**
     * Returns the path and {@code X-Registry-Auth} header of each request that had one: {@code /services/create
     * eyJ...}.
     */
    public List<String> authHeaders() {
        return List.copyOf(authHeaders);
    }

    void recordAuthHeader(String path, String auth) {
        authHeaders.add(path + " " + auth);
    }

    FakeResponse inspect(String image) {
        return responses.getOrDefault(image, FakeResponse.ok(EngineJson.object()));
    }
}
