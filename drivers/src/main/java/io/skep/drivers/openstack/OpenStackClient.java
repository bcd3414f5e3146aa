package io.skep.drivers.openstack;

import io.skep.drivers.Site;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.JsonClient;
import io.skep.drivers.support.JsonClient.Channel;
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
 */
record OpenStackClient(
        String keystoneUrl,
        KeystoneCredentials credentials,
        Optional<String> region,
        Channel channel,
        AtomicReference<@Nullable Session> session,
        Service service)
        implements JsonClient {

    /** The services that skep calls. */
    enum Service {
        COMPUTE("compute", ""),
        NETWORK("network", "/v2.0"),
        IMAGE("image", "/v2"),
        VOLUME("block-storage|volumev3", "");

        private final String type;
        private final String version;

        /** The type is a pattern for the service's type in the catalog, whose URL may lack the version. */
        Service(String type, String version) {
            this.type = type;
            this.version = version;
        }
    }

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
        return new OpenStackClient(keystoneUrl, credentials, region, channel, new AtomicReference<>(), Service.COMPUTE);
    }

    OpenStackClient reportingTo(Site site) {
        return new OpenStackClient(keystoneUrl, credentials, region, channel.reportingTo(site), session, service);
    }

    /** Returns a client of Neutron. */
    OpenStackClient neutron() {
        return of(Service.NETWORK);
    }

    private OpenStackClient of(Service other) {
        return new OpenStackClient(keystoneUrl, credentials, region, channel, session, other);
    }

    /** Reads what skep can do without. Returns empty if the cloud lacks the service or the path, or denies the read. */
    Optional<JsonNode> findIfOffered(Service other, String path) throws RemoteException, InterruptedException {
        OpenStackClient client = of(other);
        if (client.findEndpoint(ensureSession(null)).isEmpty()) {
            return Optional.empty();
        }
        return ApiException.tolerate(error -> error.status() == 403 || isNotFound(error), () -> client.get(path));
    }

    String projectId() throws RemoteException, InterruptedException {
        return ensureSession(null).project().path("id").asString("");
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
                .filter(entry -> entry.path("type").asString("").matches(Service.COMPUTE.type))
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
        return requestLine.equals(OpenStackErrors.LOGIN)
                ? OpenStackErrors.ofLogin(keystoneUrl, status, content)
                : OpenStackErrors.ofRequest(requestLine, status, content);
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
                JsonNode token = parse(response, OpenStackErrors.LOGIN).path("token");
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
        return findEndpoint(current)
                .orElseThrow(() -> new RemoteException(
                        "The OpenStack cloud at " + keystoneUrl + " has no " + credentials.endpointInterface() + " "
                                + service.type + " service"
                                + region.map(name -> " in region " + name).orElse("")
                                + ". Run `openstack catalog list` to see its services",
                        false));
    }

    private Optional<String> findEndpoint(Session current) {
        return current.catalog()
                .valueStream()
                .filter(entry -> entry.path("type").asString("").matches(service.type))
                .flatMap(entry -> entry.path("endpoints").valueStream())
                .filter(endpoint -> endpoint.path("interface").asString("").equals(credentials.endpointInterface()))
                .filter(endpoint -> region.isEmpty()
                        || region.get().equals(endpoint.path("region_id").asString("")))
                .map(endpoint -> endpoint.path("url").asString("").replaceAll("/+$", ""))
                .map(url -> url.endsWith(service.version) ? url : url + service.version)
                .findFirst();
    }

    /** Returns the Neutron resources with exactly this description. */
    List<JsonNode> findByDescription(String description, String path, String field)
            throws RemoteException, InterruptedException {
        return list(path + "?description=" + URLEncoder.encode(description, StandardCharsets.UTF_8), field).stream()
                .filter(resource -> resource.path("description").asString("").equals(description))
                .toList();
    }
}
