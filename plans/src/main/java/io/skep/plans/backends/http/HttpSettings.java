package io.skep.plans.backends.http;

import io.skep.plans.failure.UserError;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of an HTTP backend.
 *
 * @param address the URL of the state document
 * @param lockAddress the URL for lock and unlock requests; empty if the server has no lock
 * @param lockMethod usually {@code LOCK}
 * @param unlockMethod usually {@code UNLOCK}
 * @param updateMethod usually {@code POST}
 */
public record HttpSettings(
        URI address, Optional<URI> lockAddress, String lockMethod, String unlockMethod, String updateMethod) {

    public HttpSettings {
        if (address.getUserInfo() != null) {
            throw new UserError(
                    "The state address must not contain a user name or password, because it is stored in a file."
                            + " Set SKEP_HTTP_USERNAME and SKEP_HTTP_PASSWORD instead.");
        }
    }

    /**
     * Returns the authorization header for every request, built from {@code SKEP_HTTP_TOKEN} or else from {@code
     * SKEP_HTTP_USERNAME} and {@code SKEP_HTTP_PASSWORD}. The map is empty if neither a token nor a user name is set.
     */
    static Map<String, String> authHeaders(Map<String, String> environment) {
        Map<String, String> headers = new TreeMap<>();
        String token = environment.get("SKEP_HTTP_TOKEN");
        String user = environment.get("SKEP_HTTP_USERNAME");
        if (token != null) {
            headers.put("authorization", "Bearer " + token);
        } else if (user != null) {
            String credentials = user + ":" + environment.getOrDefault("SKEP_HTTP_PASSWORD", "");
            String encoded = Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
            headers.put("authorization", "Basic " + encoded);
        }
        return headers;
    }
}
