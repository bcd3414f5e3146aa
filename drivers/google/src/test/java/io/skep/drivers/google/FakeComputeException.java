package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** An error response from the mock Compute Engine, with its HTTP status, reason code and message. */
@SuppressWarnings("serial") // never serialized
final class FakeComputeException extends RuntimeException {

    final int status;
    final String reason;

    FakeComputeException(int status, String reason, String message) {
        super(message);
        this.status = status;
        this.reason = reason;
    }

    static FakeComputeException invalid(String message) {
        return new FakeComputeException(400, "invalid", message);
    }

    static FakeComputeException notFound(String path) {
        return new FakeComputeException(404, "notFound", "The resource '" + path + "' was not found");
    }

    JsonObject body() {
        JsonObject detail = new JsonObject();
        detail.addProperty("message", getMessage());
        detail.addProperty("domain", "global");
        detail.addProperty("reason", reason);
        JsonArray errors = new JsonArray();
        errors.add(detail);
        JsonObject error = new JsonObject();
        error.addProperty("code", status);
        error.addProperty("message", getMessage());
        error.add("errors", errors);
        JsonObject body = new JsonObject();
        body.add("error", error);
        return body;
    }
}
