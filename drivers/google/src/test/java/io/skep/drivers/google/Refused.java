package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** An error response from the mock Compute Engine, with its HTTP status, reason code and message. */
@SuppressWarnings("serial") // never serialized
final class Refused extends RuntimeException {

    final int status;
    final String reason;

    Refused(int status, String reason, String sentence) {
        super(sentence);
        this.status = status;
        this.reason = reason;
    }

    static Refused invalid(String sentence) {
        return new Refused(400, "invalid", sentence);
    }

    static Refused notFound(String path) {
        return new Refused(404, "notFound", "The resource '" + path + "' was not found");
    }

    JsonObject body() {
        JsonObject one = new JsonObject();
        one.addProperty("message", getMessage());
        one.addProperty("domain", "global");
        one.addProperty("reason", reason);
        JsonArray errors = new JsonArray();
        errors.add(one);
        JsonObject error = new JsonObject();
        error.addProperty("code", status);
        error.addProperty("message", getMessage());
        error.add("errors", errors);
        JsonObject body = new JsonObject();
        body.add("error", error);
        return body;
    }
}
