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

    private final Map<String, FakeResponse> answers = new ConcurrentHashMap<>();
    private final List<String> told = Collections.synchronizedList(new ArrayList<>());

    /** Stubs the digest of an image and the platforms that it supports, such as {@code linux/amd64}. */
    public void offers(String image, String digest, String... platforms) {
        ObjectNode answer = EngineJson.object();
        answer.set("Descriptor", EngineJson.object().put("digest", digest));
        ArrayNode list = answer.putArray("Platforms");
        for (String platform : platforms) {
            String[] parts = platform.split("/", 2);
            list.addObject().put("os", parts[0]).put("architecture", parts[1]);
        }
        answers.put(image, FakeResponse.ok(answer));
    }

    /** Denies access to an image from now on. */
    public void refuses(String image, String why) {
        answers.put(image, FakeResponse.refused(403, why));
    }

    /**
     * Returns the path and {@code X-Registry-Auth} header of each request that had one: {@code /services/create
     * eyJ...}.
     */
    public List<String> told() {
        return List.copyOf(told);
    }

    void hears(String path, String auth) {
        told.add(path + " " + auth);
    }

    FakeResponse answer(String image) {
        return answers.getOrDefault(image, FakeResponse.ok(EngineJson.object()));
    }
}
