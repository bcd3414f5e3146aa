package io.skep.drivers.openstack;

import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.ShortageException;
import io.skep.plans.remote.RemoteException;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Translates the error responses of OpenStack's services. */
final class OpenStackErrors {
    /** How messages name the request for a token. */
    static final String LOGIN = "the authentication request";

    private static final String QUOTA_EXCEEDED = "Quota exceeded";

    /** Neutron's names of the resources that skep creates, as its quota errors quote them. */
    private static final Map<String, String> NETWORK_RESOURCES = Map.of(
            "['floatingip']", "floating IP",
            "['port']", "port",
            "['security_group']", "security group",
            "['security_group_rule']", "security group rule");

    private OpenStackErrors() {}

    static RemoteException ofRequest(String requestLine, int status, JsonNode content) {
        String apiMessage = message(content).orElse("no reason given");
        String errorType = content.path("NeutronError").path("type").asString("");
        if (errorType.equals("OverQuota") || apiMessage.startsWith(QUOTA_EXCEEDED)) {
            String message = "The OpenStack cloud denied " + requestLine + ": " + apiMessage.replaceFirst("\\.$", "")
                    + ". Request a larger quota, or destroy resources that you no longer need";
            return new ShortageException(errorType.isEmpty() ? QUOTA_EXCEEDED : errorType, apiMessage, message);
        }
        if (errorType.equals("ExternalGatewayForFloatingIPNotFound")) {
            return new RemoteException(
                    "No router connects the host's network to its floating_pool. Set another network, or connect it"
                            + " with `openstack router add subnet` to a router that has that pool as its gateway",
                    false);
        }
        return new ApiException(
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

    /**
     * Translates a failed login. Keystone answers 404 to an application credential or a token that no longer exists, and
     * the request that waited for the login must not take that for its own answer.
     */
    static RemoteException ofLogin(String keystoneUrl, int status, JsonNode content) {
        if (status == 404 && content.has("error")) {
            return ofRequest(LOGIN, 401, content);
        }
        if (status == 404 || status < 400) {
            return new RemoteException(
                    keystoneUrl + " is not the address of Keystone v3 (HTTP " + status
                            + "). Correct OS_AUTH_URL or auth_url",
                    false);
        }
        return ofRequest(LOGIN, status, content);
    }

    /** Returns the Neutron resource whose quota is exhausted, or empty if the shortage is one of servers. */
    static Optional<String> networkResourceOf(ShortageException error) {
        return NETWORK_RESOURCES.entrySet().stream()
                .filter(resource -> String.valueOf(error.getMessage()).contains(resource.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Extracts the error message. Each service wraps it in an object with a different name. */
    private static Optional<String> message(JsonNode content) {
        return content.valueStream()
                .flatMap(wrapper -> wrapper.path("message").asString("").lines().limit(1))
                .filter(line -> !line.isEmpty())
                .map(ApiException::abbreviate)
                .findFirst();
    }
}
