package io.skep.swarm.fake;

import io.skep.swarm.engineapi.EngineJson;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/**
 * An HTTP response of the fake engine.
 *
 * @param body the body as text, because the objects that it was rendered from keep changing
 * @param charset the encoding of the body
 * @param truncated whether the connection is lost before the response ends
 */
record FakeResponse(int status, String body, Charset charset, boolean truncated) {

    FakeResponse(int status, String body) {
        this(status, body, StandardCharsets.UTF_8, false);
    }

    static FakeResponse ok(JsonNode body) {
        return new FakeResponse(200, EngineJson.write(body));
    }

    static FakeResponse created(JsonNode body) {
        return new FakeResponse(201, EngineJson.write(body));
    }

    static FakeResponse empty() {
        return new FakeResponse(200, "");
    }

    static FakeResponse error(int status, String message) {
        return new FakeResponse(status, EngineJson.write(EngineJson.object().put("message", message)));
    }

    /** Returns an error of the swarm's managers, with the status code that the engine gives its gRPC code. */
    static FakeResponse rpcError(String code, String description) {
        int status = switch (code) {
            case "InvalidArgument", "FailedPrecondition" -> 400;
            case "NotFound" -> 404;
            case "AlreadyExists" -> 409;
            case "Unimplemented" -> 501;
            default -> 500;
        };
        return error(status, "rpc error: code = " + code + " desc = " + description);
    }

    static FakeResponse invalid(String description) {
        return rpcError("InvalidArgument", description);
    }

    static FakeResponse failedPrecondition(String description) {
        return rpcError("FailedPrecondition", description);
    }

    static FakeResponse outOfSequence() {
        return rpcError("Unknown", "update out of sequence");
    }

    static FakeResponse notFound(String subject) {
        return error(404, subject + " not found");
    }
}
