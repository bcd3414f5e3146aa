package io.skep.drivers.openstack;

import io.skep.drivers.Site;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.JsonClient;
import io.skep.drivers.support.JsonClient.Channel;
import io.skep.drivers.support.ShortageException;
import io.skep.drivers.support.Waiting;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.RemoteException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A client for one service in one region of an OpenStack cloud. It authenticates on the first request and again when the
 * token expires. Thread-safe.
 *
 * @param keystoneUrl the Keystone URL, with or without {@code /v3}
 * @param session shared by the clients of all services
 * @param service the service's type in the Keystone catalog
 */
record OpenStackClient(
        String keystoneUrl,
        KeystoneCredentials credentials,
        Optional<String> region,
        Channel channel,
        AtomicReference<@Nullable Session> session,
        String service)
        implements JsonClient {
    private static final String COMPUTE = "compute";
    private static final String NETWORK = "network";

    private static final String QUOTA_EXCEEDED = "Quota exceeded";

    record Session(String token, JsonNode catalog, JsonNode project) {}

    OpenStackClient {
        keystoneUrl = keystoneUrl.replaceAll("/+$", "").replaceAll("/v3$", "");
    }

    /** Returns a client of Nova. */
    static OpenStackClient open(
            String keystoneUrl,
            KeystoneCredentials credentials,
            Optional<String> region,
            HttpTransport transport,
            Waiting waiting) {
        // Each operator sets its own limits, so only the cloud's responses tell them.
        RequestBudget budget = RequestBudget.unlimited("the OpenStack cloud", waiting.clock(), waiting.sleeper());
        Channel channel = new Channel("The OpenStack cloud", transport, budget, waiting, _ -> {});
        return new OpenStackClient(keystoneUrl, credentials, region, channel, new AtomicReference<>(), COMPUTE);
    }

    OpenStackClient reportingTo(Site site) {
        return new OpenStackClient(keystoneUrl, credentials, region, channel.reportingTo(site), session, service);
    }

    /** Returns a client of Neutron. */
    OpenStackClient neutron() {
        return new OpenStackClient(keystoneUrl, credentials, region, channel, session, NETWORK);
    }

    /** Describes the project that the token is scoped to. */
    String describeProject() throws RemoteException, InterruptedException {
        JsonNode project = ensureSession(null).project();
        return "OpenStack project " + project.path("name").asString("") + " ("
                + project.path("id").asString("") + ") at " + keystoneUrl;
    }

    /** Throws a {@code UserError} if a region is set in which the catalog has no compute service. */
    void checkRegion() throws RemoteException, InterruptedException {
        List<String> regions = ensureSession(null)
                .catalog()
                .valueStream()
                .filter(entry -> entry.path("type").asString("").equals(COMPUTE))
                .flatMap(entry -> entry.path("endpoints").valueStream())
                .map(endpoint -> endpoint.path("region_id").asString(""))
                .distinct()
                .toList();
        if (region.isPresent() && !regions.contains(region.get())) {
            throw ResourceLookup.notFound("region", region.get(), regions);
        }
    }

    /** Returns the region, or the Keystone URL if no region is set, to identify the cloud in messages. */
    String location() {
        return region.orElse(keystoneUrl);
    }

    /**
     * Returns the resource that {@code find} returns, or else creates it. OpenStack has no idempotency tokens, and its
     * reads may come from a database replica that lags. So this waits until {@code find} sees the new resource, even
     * if the response to {@code create} was lost.
     */
    <T> T findOrCreate(ApiCall<Optional<T>> find, ApiCall<T> create) throws RemoteException, InterruptedException {
        return channel.waiting().findOrCreate(Waiting.VISIBILITY, find, () -> {
            T created = create.call();
            return channel.waiting().poll(Waiting.VISIBILITY, find).orElse(created);
        });
    }

    @Override
    public Optional<String> nextPage(String path, String field, JsonNode page, int number) {
        return page.path(field + "_links")
                .valueStream()
                .filter(link -> link.path("rel").asString("").equals("next"))
                .map(link -> link.path("href").asString(""))
                .filter(href -> href.contains("?"))
                .findFirst()
                .map(href -> path.replaceAll("\\?.*", "") + href.substring(href.indexOf('?')));
    }

    @Override
    public HttpResponse<byte[]> exchange(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        Session current = ensureSession(null);
        HttpResponse<byte[]> response = sendTo(method, endpoint(current) + path, current.token(), body);
        if (response.statusCode() != 401) {
            return response;
        }
        Session renewed = ensureSession(current);
        return sendTo(method, endpoint(renewed) + path, renewed.token(), body);
    }

    @Override
    public boolean hasPlainErrors() {
        return true;
    }

    @Override
    public RemoteException rejection(String requestLine, int status, JsonNode content) {
        String apiMessage = errorMessage(content);
        String errorType = content.path("NeutronError").path("type").asString("");
        if (errorType.equals("OverQuota") || apiMessage.startsWith(QUOTA_EXCEEDED)) {
            String message = "The OpenStack cloud denied " + requestLine + ": " + apiMessage
                    + ". Request a larger quota, or destroy resources that you no longer need";
            return new ShortageException(errorType.isEmpty() ? QUOTA_EXCEEDED : errorType, apiMessage, message);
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

    /** Extracts the error message. Each service wraps it in an object with a different name. */
    private static String errorMessage(JsonNode content) {
        for (JsonNode wrapper : content) {
            String line =
                    wrapper.path("message").asString("").lines().findFirst().orElse("");
            if (!line.isEmpty()) {
                return ApiException.abbreviate(line);
            }
        }
        return "no reason given";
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
                        sendTo("POST", keystoneUrl + "/v3/auth/tokens", "", credentials.tokenRequest());
                JsonNode token = parse(response, "the authentication request").path("token");
                String id = response.headers().firstValue("X-Subject-Token").orElse("");
                current = new Session(id, token.path("catalog"), token.path("project"));
                session.set(current);
            }
            return current;
        }
    }

    private HttpResponse<byte[]> sendTo(String method, String url, String token, @Nullable Object body)
            throws RemoteException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).header("Accept", "application/json");

        if (!token.isEmpty()) {
            request.header("X-Auth-Token", token);
        }
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        return channel.send(request, method, url, body);
    }

    private String endpoint(Session current) throws RemoteException {
        for (JsonNode entry : current.catalog()) {
            for (JsonNode endpoint : entry.path("endpoints")) {
                if (entry.path("type").asString("").equals(service)
                        && endpoint.path("interface").asString("").equals(credentials.endpointInterface())
                        && region.filter(name ->
                                        !name.equals(endpoint.path("region_id").asString("")))
                                .isEmpty()) {
                    String url = endpoint.path("url").asString("").replaceAll("/+$", "");
                    return service.equals(NETWORK) && !url.endsWith("/v2.0") ? url + "/v2.0" : url;
                }
            }
        }
        throw new RemoteException(
                "The OpenStack cloud at " + keystoneUrl + " has no " + credentials.endpointInterface() + " "
                        + service + " service"
                        + region.map(name -> " in region " + name).orElse("")
                        + ". Run `openstack catalog list` to see its services",
                false);
    }

    /** Returns the Neutron resources with exactly this description. */
    List<JsonNode> findByDescription(String description, String path, String field)
            throws RemoteException, InterruptedException {
        return list(path + "?description=" + URLEncoder.encode(description, StandardCharsets.UTF_8), field).stream()
                .filter(resource -> resource.path("description").asString("").equals(description))
                .toList();
    }
}
