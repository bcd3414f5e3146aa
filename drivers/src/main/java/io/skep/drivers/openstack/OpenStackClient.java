package io.skep.drivers.openstack;

import io.skep.drivers.support.IdempotentCreate;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client for one user and one region of an OpenStack cloud. It authenticates on the first request and again when the
 * token expires. Thread-safe.
 */
final class OpenStackClient {

    /** An OpenStack service, identified by its type in the Keystone catalog. */
    enum ServiceType {
        COMPUTE("compute", ""),
        NETWORK("network", "/v2.0");

        private final String type;
        private final String version;

        ServiceType(String type, String version) {
            this.type = type;
            this.version = version;
        }
    }

    private record Session(String token, JsonNode catalog, JsonNode project) {}

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    private final String keystoneUrl;
    private final KeystoneCredentials credentials;
    private final Optional<String> region;
    private final HttpTransport transport;
    private final OpenStackTiming timing;
    private final RequestBudget budget;
    private final AtomicReference<@Nullable Session> session;
    private final Consumer<String> progress;

    /**
     * Creates a client.
     *
     * @param keystoneUrl the Keystone URL, with or without {@code /v3}
     */
    OpenStackClient(
            String keystoneUrl,
            KeystoneCredentials credentials,
            Optional<String> region,
            HttpTransport transport,
            OpenStackTiming timing) {
        this.keystoneUrl = keystoneUrl.replaceAll("/+$", "").replaceAll("/v3$", "");
        this.credentials = credentials;
        this.region = region;
        this.transport = transport;
        this.timing = timing;
        // Each operator sets its own limits, so only the cloud's responses tell them.
        this.budget = RequestBudget.unlimited("the OpenStack cloud", timing.clock(), timing.sleeper());
        this.session = new AtomicReference<>();
        this.progress = _ -> {};
    }

    private OpenStackClient(OpenStackClient shared, Consumer<String> progress) {
        this.keystoneUrl = shared.keystoneUrl;
        this.credentials = shared.credentials;
        this.region = shared.region;
        this.transport = shared.transport;
        this.timing = shared.timing;
        this.budget = shared.budget;
        this.session = shared.session;
        this.progress = progress;
    }

    /** Returns a client with the same token and request budget that reports its waits to {@code progress}. */
    OpenStackClient reportingTo(Consumer<String> progress) {
        return new OpenStackClient(this, progress);
    }

    OpenStackTiming timing() {
        return timing;
    }

    /** Describes the project that the token is scoped to. */
    String describeProject() throws RemoteException, InterruptedException {
        JsonNode project = ensureSession(null).project();
        return "OpenStack project " + project.path("name").asString("") + " ("
                + project.path("id").asString("") + ") at " + keystoneUrl;
    }

    /** Throws a {@link UserError} if a region is set in which the catalog has no compute service. */
    void checkRegion() throws RemoteException, InterruptedException {
        List<String> regions = ensureSession(null)
                .catalog()
                .valueStream()
                .filter(entry -> entry.path("type").asString("").equals(ServiceType.COMPUTE.type))
                .flatMap(entry -> entry.path("endpoints").valueStream())
                .map(endpoint -> endpoint.path("region_id").asString(""))
                .distinct()
                .toList();
        if (region.isPresent() && !regions.contains(region.get())) {
            throw ResourceLookup.notFound("region", region.get(), regions);
        }
    }

    /**
     * Returns the resource that {@code find} returns, or else creates it. OpenStack has no idempotency tokens, and its
     * reads may come from a database replica that lags. So this waits until {@code find} sees the new resource, even
     * if the response to {@code create} was lost.
     */
    <T> T findOrCreate(IdempotentCreate.ApiCall<Optional<T>> find, IdempotentCreate.ApiCall<T> create)
            throws RemoteException, InterruptedException {
        Optional<T> existing = find.call();
        if (existing.isPresent()) {
            return existing.get();
        }
        T created;
        try {
            created = create.call();
        } catch (RemoteException e) {
            if (!e.open()) {
                throw e;
            }
            return awaitVisible(find).orElseThrow(() -> e);
        }
        return awaitVisible(find).orElse(created);
    }

    private <T> Optional<T> awaitVisible(IdempotentCreate.ApiCall<Optional<T>> find)
            throws RemoteException, InterruptedException {
        Backoff backoff = timing.visibility();
        Optional<T> found = find.call();
        while (found.isEmpty() && backoff.awaitNext()) {
            found = find.call();
        }
        return found;
    }

    /** Returns the region, or the Keystone URL if no region is set, to identify the cloud in messages. */
    String location() {
        return region.orElse(keystoneUrl);
    }

    JsonNode get(ServiceType service, String path) throws RemoteException, InterruptedException {
        return call("GET", service, path, null);
    }

    JsonNode post(ServiceType service, String path, Object body) throws RemoteException, InterruptedException {
        return call("POST", service, path, body);
    }

    JsonNode put(ServiceType service, String path, Object body) throws RemoteException, InterruptedException {
        return call("PUT", service, path, body);
    }

    /** Deletes a resource. Succeeds if it is already gone. */
    void delete(ServiceType service, String path) throws RemoteException, InterruptedException {
        try {
            call("DELETE", service, path, null);
        } catch (OpenStackApiException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    /** Returns the items from all pages of a list. */
    List<JsonNode> list(ServiceType service, String path, String field) throws RemoteException, InterruptedException {
        List<JsonNode> items = new ArrayList<>();
        String next = path;
        while (!next.isEmpty()) {
            JsonNode page = get(service, next);
            if (!page.path(field).isArray()) {
                throw new RemoteException(
                        "The response of the " + service.type + " service at " + keystoneUrl + " to " + path
                                + " has no " + field + " list",
                        false);
            }
            page.path(field).forEach(items::add);
            next = "";
            for (JsonNode link : page.path(field + "_links")) {
                String href = link.path("href").asString("");
                next = link.path("rel").asString("").equals("next") && href.contains("?")
                        ? path.replaceAll("\\?.*", "") + href.substring(href.indexOf('?'))
                        : next;
            }
        }
        return items;
    }

    private JsonNode call(String method, ServiceType service, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        Session current = ensureSession(null);
        HttpResponse<byte[]> response = send(method, endpoint(current, service) + path, current.token(), body);
        if (response.statusCode() == 401) {
            Session renewed = ensureSession(current);
            response = send(method, endpoint(renewed, service) + path, renewed.token(), body);
        }
        return OpenStackResponses.parse(JSON, response, method + " " + path.replaceAll("\\?.*", ""));
    }

    /**
     * Returns the current session, authenticating first if there is none or if it equals {@code expired}.
     *
     * @param expired a session whose token the cloud has rejected, or null
     */
    private Session ensureSession(@Nullable Session expired) throws RemoteException, InterruptedException {
        synchronized (session) {
            Session current = session.get();
            if (current == null || current.equals(expired)) {
                HttpResponse<byte[]> response =
                        send("POST", keystoneUrl + "/v3/auth/tokens", "", credentials.tokenRequest());
                JsonNode token = OpenStackResponses.parse(JSON, response, "the authentication request")
                        .path("token");
                String id = response.headers().firstValue("X-Subject-Token").orElse("");
                current = new Session(id, token.path("catalog"), token.path("project"));
                session.set(current);
            }
            return current;
        }
    }

    private HttpResponse<byte[]> send(String method, String url, String token, @Nullable Object body)
            throws RemoteException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(REQUEST_TIMEOUT)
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
            return budget.send(transport, request.build(), progress);
        } catch (IOException e) {
            String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
            throw new RemoteException(
                    "The OpenStack cloud at " + url.replaceAll("\\?.*", "") + " did not respond: " + reason, true);
        }
    }

    private String endpoint(Session current, ServiceType service) throws RemoteException {
        for (JsonNode entry : current.catalog()) {
            for (JsonNode endpoint : entry.path("endpoints")) {
                if (entry.path("type").asString("").equals(service.type)
                        && endpoint.path("interface").asString("").equals(credentials.endpointInterface())
                        && region.filter(name ->
                                        !name.equals(endpoint.path("region_id").asString("")))
                                .isEmpty()) {
                    String url = endpoint.path("url").asString("").replaceAll("/+$", "");
                    return url.endsWith(service.version) ? url : url + service.version;
                }
            }
        }
        throw new RemoteException(
                "The OpenStack cloud at " + keystoneUrl + " has no " + credentials.endpointInterface() + " "
                        + service.type + " service"
                        + region.map(name -> " in region " + name).orElse("")
                        + ". Run `openstack catalog list` to see its services",
                false);
    }
}
