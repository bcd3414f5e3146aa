package io.skep.drivers.openstack;

import io.skep.plans.remote.RemoteException;
import java.net.http.HttpResponse;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the responses of OpenStack services and translates errors into exceptions. */
final class OpenStackResponses {

    private static final int LONGEST = 200;

    private OpenStackResponses() {}

    /**
     * Returns the JSON body of a successful response, and throws for an error response.
     *
     * @param asked names the request in messages, as the API reference does and without its body
     */
    static JsonNode content(JsonMapper json, HttpResponse<byte[]> answer, String asked) throws RemoteException {
        JsonNode content = read(json, answer);
        int status = answer.statusCode();
        if (status < 300) {
            return content;
        }
        String said = said(content);
        String kind = content.path("NeutronError").path("type").asString("");
        if (kind.equals("OverQuota") || said.startsWith(OpenStackCapacityException.QUOTA)) {
            String message = "The OpenStack cloud denied " + asked + ": " + said + ". Request a larger quota, or destroy resources that you no longer need";
            throw new OpenStackCapacityException(kind.isEmpty() ? OpenStackCapacityException.QUOTA : kind, said, message);
        }
        throw new OpenStackApiException(
                status,
                kind,
                switch (status) {
                    case 401 ->
                        "The OpenStack cloud rejected the credentials from the environment (OS_*): " + said;
                    case 403 -> "The OpenStack cloud denied " + asked + ": " + said;
                    case 409 -> "The OpenStack cloud rejected " + asked + " because of a conflict: " + said;
                    case 413, 429 -> "The OpenStack cloud is rate limiting requests: " + said + ". Run the command again later";
                    default -> "The OpenStack cloud rejected " + asked + " (HTTP " + status + "): " + said;
                });
    }

    private static JsonNode read(JsonMapper json, HttpResponse<byte[]> answer) throws OpenStackApiException {
        try {
            return answer.body().length == 0 ? json.createObjectNode() : json.readTree(answer.body());
        } catch (JacksonException notJson) {
            if (answer.statusCode() >= 300) {
                return json.createObjectNode();
            }
            throw new OpenStackApiException(
                    502,
                    "",
                    "The response from " + answer.uri().getHost() + " is not JSON, so it did not come from an OpenStack service");
        }
    }

    /** Extracts the error message. Each service wraps it in an object with a different name. */
    private static String said(JsonNode content) {
        for (JsonNode inner : content) {
            String line = inner.path("message").asString("").lines().findFirst().orElse("");
            if (!line.isEmpty()) {
                return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
            }
        }
        return "no reason given";
    }
}
