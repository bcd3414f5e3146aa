package io.skep.drivers.openstack;

import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client for one user and one region of an OpenStack cloud. It authenticates on the first request and again when the
 * token expires. Thread-safe.
 */
final class OpenStackClient {

    /** An OpenStack service, identified by its type in the Keystone catalog. */
    enum Service {
        COMPUTE("compute", ""),
        NETWORK("network", "/v2.0");

        private final String type;
        private final String version;

        Service(String type, String version) {
            this.type = type;
            this.version = version;
        }
    }

    private record Session(String token, JsonNode catalog) {}

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LONGEST = Duration.ofSeconds(60);

    private final String keystone;
    private final KeystoneCredentials identity;
    private final Optional<String> region;
    private final HttpTransport transport;
    private @Nullable Session session;

    /**
     * Creates a client.
     *
     * @param keystone the Keystone URL, with or without {@code /v3}
     */
    OpenStackClient(String keystone, KeystoneCredentials identity, Optional<String> region, HttpTransport transport) {
        this.keystone = keystone.replaceAll("/+$", "").replaceAll("/v3$", "");
        this.identity = identity;
        this.region = region;
        this.transport = transport;
    }

    /** Returns the region, or the Keystone URL if no region is set, to identify the cloud in messages. */
    String place() {
        return region.orElse(keystone);
    }

    JsonNode get(Service service, String path) throws RemoteException, InterruptedException {
        return ask("GET", service, path, null);
    }

    JsonNode post(Service service, String path, Object body) throws RemoteException, InterruptedException {
        return ask("POST", service, path, body);
    }

    JsonNode put(Service service, String path, Object body) throws RemoteException, InterruptedException {
        return ask("PUT", service, path, body);
    }

    /** Deletes a resource. Succeeds if it is already gone. */
    void delete(Service service, String path) throws RemoteException, InterruptedException {
        try {
            ask("DELETE", service, path, null);
        } catch (OpenStackApiException refused) {
            if (refused.status() != 404) {
                throw refused;
            }
        }
    }

    /** Returns the items from all pages of a list. */
    List<JsonNode> list(Service service, String path, String name) throws RemoteException, InterruptedException {
        List<JsonNode> all = new ArrayList<>();
        String next = path;
        while (!next.isEmpty()) {
            JsonNode page = get(service, next);
            if (!page.path(name).isArray()) {
                throw new RemoteException(
                        "The response of the " + service.type + " service at " + keystone + " to " + path + " has no " + name + " list",
                        false);
            }
            page.path(name).forEach(all::add);
            next = "";
            for (JsonNode link : page.path(name + "_links")) {
                String there = link.path("href").asString("");
                next = link.path("rel").asString("").equals("next") && there.contains("?")
                        ? path.replaceAll("\\?.*", "") + there.substring(there.indexOf('?'))
                        : next;
            }
        }
        return all;
    }

    private JsonNode ask(String method, Service service, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        Session now = session(null);
        HttpResponse<byte[]> answer = send(method, endpoint(now, service) + path, now.token(), body);
        if (answer.statusCode() == 401) {
            Session next = session(now);
            answer = send(method, endpoint(next, service) + path, next.token(), body);
        }
        return OpenStackResponses.content(JSON, answer, method + " " + path.replaceAll("\\?.*", ""));
    }

    /** Returns the current session. Authenticates first if there is none or if it is the expired one. */
    private synchronized Session session(@Nullable Session expired) throws RemoteException, InterruptedException {
        Session now = session;
        if (now == null || now.equals(expired)) {
            HttpResponse<byte[]> answer = send("POST", keystone + "/v3/auth/tokens", "", identity.question());
            JsonNode token = OpenStackResponses.content(JSON, answer, "the authentication request").path("token");
            String id = answer.headers().firstValue("X-Subject-Token").orElse("");
            now = new Session(id, token.path("catalog"));
            session = now;
        }
        return now;
    }

    private HttpResponse<byte[]> send(String method, String url, String token, @Nullable Object body)
            throws RemoteException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(LONGEST)
                .header("Accept", "application/json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        if (!token.isEmpty()) {
            request.header("X-Auth-Token", token);
        }
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        try {
            return transport.send(request.build());
        } catch (IOException lost) {
            String why = lost.getMessage() == null ? lost.getClass().getSimpleName() : lost.getMessage();
            throw new RemoteException(
                    "The OpenStack cloud at " + url.replaceAll("\\?.*", "") + " did not respond: " + why, true);
        }
    }

    private String endpoint(Session now, Service service) throws RemoteException {
        for (JsonNode entry : now.catalog()) {
            for (JsonNode endpoint : entry.path("endpoints")) {
                if (entry.path("type").asString("").equals(service.type)
                        && endpoint.path("interface").asString("").equals(identity.side())
                        && region.filter(name ->
                                        !name.equals(endpoint.path("region_id").asString("")))
                                .isEmpty()) {
                    String url = endpoint.path("url").asString("").replaceAll("/+$", "");
                    return url.endsWith(service.version) ? url : url + service.version;
                }
            }
        }
        throw new RemoteException(
                "The OpenStack cloud at " + keystone + " has no " + identity.side() + " " + service.type + " service" + region.map(name -> " in region " + name).orElse("") + ". Run `openstack catalog list` to see its services",
                false);
    }
}
