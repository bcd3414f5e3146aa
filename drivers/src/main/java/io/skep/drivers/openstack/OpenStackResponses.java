package io.skep.drivers.openstack;

import io.skep.plans.remote.RemoteException;
import java.net.http.HttpResponse;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the responses of OpenStack services and translates errors into exceptions. */
final class OpenStackResponses {

    private static final int MAX_MESSAGE_LENGTH = 200;

    private OpenStackResponses() {}

    /**
     * Returns the JSON body of a successful response, and throws for an error response.
     *
     * @param requestLine identifies the request in error messages, such as {@code POST /servers}; never includes the
     *     body
     */
    static JsonNode parse(JsonMapper json, HttpResponse<byte[]> response, String requestLine) throws RemoteException {
        JsonNode content = readJson(json, response);
        int status = response.statusCode();
        if (status < 300) {
            return content;
        }
        String apiMessage = errorMessage(content);
        String errorType = content.path("NeutronError").path("type").asString("");
        if (errorType.equals("OverQuota") || apiMessage.startsWith(OpenStackCapacityException.QUOTA_EXCEEDED)) {
            String message = "The OpenStack cloud denied " + requestLine + ": " + apiMessage
                    + ". Request a larger quota, or destroy resources that you no longer need";
            throw new OpenStackCapacityException(
                    errorType.isEmpty() ? OpenStackCapacityException.QUOTA_EXCEEDED : errorType, apiMessage, message);
        }
        throw new OpenStackApiException(
                status,
                errorType,
                switch (status) {
                    case 401 ->
                        "The OpenStack cloud rejected the credentials from the environment (OS_*): " + apiMessage;
                    case 403 -> "The OpenStack cloud denied " + requestLine + ": " + apiMessage;
                    case 409 -> "The OpenStack cloud rejected " + requestLine + " because of a conflict: " + apiMessage;
                    case 413, 429 ->
                        "The OpenStack cloud is rate limiting requests: " + apiMessage
                                + ". Run the command again later";
                    default -> "The OpenStack cloud rejected " + requestLine + " (HTTP " + status + "): " + apiMessage;
                });
    }

    private static JsonNode readJson(JsonMapper json, HttpResponse<byte[]> response) throws OpenStackApiException {
        try {
            return response.body().length == 0 ? json.createObjectNode() : json.readTree(response.body());
        } catch (JacksonException e) {
            if (response.statusCode() >= 300) {
                return json.createObjectNode();
            }
            throw new OpenStackApiException(
                    502,
                    "",
                    "The response from " + response.uri().getHost()
                            + " is not JSON, so it did not come from an OpenStack service");
        }
    }

    /** Extracts the error message. Each service wraps it in an object with a different name. */
    private static String errorMessage(JsonNode content) {
        for (JsonNode wrapper : content) {
            String line =
                    wrapper.path("message").asString("").lines().findFirst().orElse("");
            if (!line.isEmpty()) {
                return line.length() <= MAX_MESSAGE_LENGTH ? line : line.substring(0, MAX_MESSAGE_LENGTH) + "...";
            }
        }
        return "no reason given";
    }
}
