package io.skep.drivers.openstack;

import io.skep.plans.remote.RemoteException;
import java.net.http.HttpResponse;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what services answer, and says what a refusal means. */
final class OpenStackResponses {

    private static final int LONGEST = 200;

    private OpenStackResponses() {}

    /** The content of an answer. What was asked is named as in the API reference, without the question's content. */
    static JsonNode content(JsonMapper json, HttpResponse<byte[]> answer, String asked) throws RemoteException {
        JsonNode content = read(json, answer);
        int status = answer.statusCode();
        if (status < 300) {
            return content;
        }
        String said = said(content);
        String kind = content.path("NeutronError").path("type").asString("");
        if (kind.equals("OverQuota") || said.startsWith(OpenStackCapacityException.QUOTA)) {
            String message = "The OpenStack cloud does not allow " + asked + ": " + said
                    + ". Ask for a larger quota, or destroy what is not needed";
            throw new OpenStackCapacityException(kind.isEmpty() ? OpenStackCapacityException.QUOTA : kind, said, message);
        }
        throw new OpenStackApiException(
                status,
                kind,
                switch (status) {
                    case 401 ->
                        "The OpenStack cloud does not accept the credentials of the environment (OS_...): " + said;
                    case 403 -> "The OpenStack cloud does not allow " + asked + ": " + said;
                    case 409 -> "The OpenStack cloud refuses " + asked + " as things are now: " + said;
                    case 413, 429 -> "The OpenStack cloud takes no more requests for now; apply again later: " + said;
                    default -> "The OpenStack cloud refuses " + asked + " (HTTP " + status + "): " + said;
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
                    "Something other than OpenStack answers at " + answer.uri().getHost());
        }
    }

    /** Each service wraps its message in one object of a name of its own. */
    private static String said(JsonNode content) {
        for (JsonNode inner : content) {
            String line = inner.path("message").asString("").lines().findFirst().orElse("");
            if (!line.isEmpty()) {
                return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
            }
        }
        return "it does not say why";
    }
}
