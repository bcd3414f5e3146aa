package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/**
 * What the fake engine answers.
 *
 * @param body as text, since what it shows goes on changing
 * @param charset which makes bytes of it
 * @param cut whether the connection is lost before its end
 */
record FakeResponse(int status, String body, Charset charset, boolean cut) {

    FakeResponse(int status, String body) {
        this(status, body, StandardCharsets.UTF_8, false);
    }

    static FakeResponse ok(JsonNode body) {
        return new FakeResponse(200, EngineJson.write(body));
    }

    static FakeResponse done() {
        return new FakeResponse(200, "");
    }

    static FakeResponse refused(int status, String message) {
        return new FakeResponse(status, EngineJson.write(EngineJson.object().put("message", message)));
    }

    static FakeResponse notFound(String what) {
        return refused(404, what + " not found");
    }
}
