package io.skep.drivers.google;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.contract.InjectedFaults;
import io.skep.drivers.contract.LabGuests;
import io.skep.drivers.contract.MockCloud;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory mock of the Compute Engine REST API (v1), served over HTTP. It implements the calls that skep uses, for
 * the project {@code acme}. Like the real service, it validates requests strictly and completes operations
 * asynchronously. Requests are handled one at a time.
 */
public final class FakeCompute implements MockCloud {

    private static final String PROJECT_PATH = "/compute/v1/projects/acme/";
    private static final int UNLIMITED = Integer.MAX_VALUE;

    final InjectedFaults faults = new InjectedFaults(Duration.ZERO, InjectedFaults.Token.RENEWABLE);
    final FakeInstances instances = new FakeInstances(faults);
    final FakeFirewalls firewalls = new FakeFirewalls();
    final FakeComputeOperations operations = new FakeComputeOperations();

    /** A log of the mutating requests, such as {@code POST global/firewalls}. */
    final List<String> mutations = new ArrayList<>();

    /** Errors to return for the next requests instead of handling them. */
    final Deque<FakeComputeException> queuedErrors = new ArrayDeque<>();

    /** The paths after {@code projects/} that the credentials may not use. */
    final Set<String> forbiddenPaths = new HashSet<>();

    final FakeComputeReads reads = new FakeComputeReads(this);
    final FakeComputeLimits limits = new FakeComputeLimits(this);

    private @Nullable Guests guests;
    private final Set<String> guestNames = new HashSet<>();

    /** The calls to the guests that the current request causes. They run after the lock is released. */
    private final List<Runnable> guestCalls = new ArrayList<>();

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<HttpServer> servers = new ArrayList<>();
    private final String endpoint = openEndpoint(new AtomicInteger(UNLIMITED));
    final FakeGoogleLogin login = new FakeGoogleLogin(endpoint, faults);

    public FakeCompute() {}

    /** Opens an endpoint that needs no credentials, and returns its URL. */
    String openEmulator() {
        return listen(exchange -> serve(exchange, new AtomicInteger(UNLIMITED), false));
    }

    /**
     * Opens another endpoint and returns its URL. The endpoint stops responding permanently after the given number of
     * mutating requests. The last of them is executed, but its response is dropped.
     */
    String openEndpoint(AtomicInteger remaining) {
        return listen(exchange -> serve(exchange, remaining, true));
    }

    private String listen(HttpHandler handler) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", handler);
            server.setExecutor(executor);
            server.start();
            servers.add(server);
            return "http://127.0.0.1:" + server.getAddress().getPort();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Adds a running instance without skep's labels, as Docker Machine leaves one, and its disk {@code NAME-disk}. */
    public void addForeignMachine(String zone, String name) {
        addForeignMachine(zone, name, "192.0.2.99");
    }

    public synchronized void addForeignMachine(String zone, String name, String publicAddress) {
        JsonObject instance =
                JsonParser.parseString("""
                {status: 'RUNNING', disks: [{boot: true}], tags: {items: ['docker-machine']},
                 networkInterfaces: [{networkIP: '10.132.0.99', accessConfigs: [{natIP: '%s'}]}]}
                """.formatted(publicAddress)).getAsJsonObject();
        instance.addProperty("name", name);
        instance.addProperty("zone", "zones/" + zone);
        instances.byPath.put("zones/" + zone + "/instances/" + name, instance);
        instances.retainedDisks.add("zones/" + zone + "/disks/" + name + "-disk");
    }

    /** Returns an instance's metadata, from whose {@code ssh-keys} Google's guest agent creates the users. */
    public synchronized Map<String, String> metadata(String name) {
        return instances.byPath.values().stream()
                .filter(instance ->
                        FakeInstances.requireString(instance, "name").equals(name))
                .map(FakeInstances::metadata)
                .findFirst()
                .orElseThrow();
    }

    /** Sets a guest attribute in the namespace {@code skep}, as the startup script does. */
    public synchronized void setGuestAttribute(String name, String key, String value) {
        instances.reportedAttributes.computeIfAbsent(name, _ -> new TreeMap<>()).put(key, value);
    }

    @Override
    public Map<String, String> environment() {
        return environment(endpoint);
    }

    Map<String, String> environment(String url) {
        return Map.of(
                "GOOGLE_CLOUD_PROJECT",
                "acme",
                "GOOGLE_APPLICATION_CREDENTIALS",
                login.keyFile.toString(),
                "CLOUDSDK_API_ENDPOINT_OVERRIDES_COMPUTE",
                url + "/compute/v1/");
    }

    @Override
    public synchronized int objects() {
        return firewalls.byPath.size()
                + instances.byPath.values().stream()
                        .filter(instance -> instance.has("labels"))
                        .mapToInt(
                                instance -> 1 + instance.getAsJsonArray("disks").size())
                        .sum();
    }

    /**
     * {@inheritDoc} The guests stand in for Google's guest agent and metadata server: they create the user from {@link
     * #metadata}, and pass what the startup script reports to {@link #setGuestAttribute}. skep waits for that report.
     */
    @Override
    public synchronized void runMachinesOn(Guests guests) {
        this.guests = guests;
        instances.simulatesFirstBoot = false;
    }

    void bootGuest(JsonObject instance) {
        Guests current = guests;
        if (current == null) {
            return;
        }
        String name = FakeInstances.requireString(instance, "name");
        String script = FakeInstances.metadata(instance).getOrDefault("startup-script", "");
        guestNames.add(name);
        guestCalls.add(() -> {
            Guests.Addresses addresses = current.boot(name, script.getBytes(StandardCharsets.UTF_8));
            synchronized (this) {
                FakeInstances.setPublicAddress(instance, addresses.publicAddress());
                FakeInstances.primaryInterface(instance).addProperty("networkIP", addresses.privateAddress());
            }
        });
    }

    void removeInstance(String path) {
        String name = ComputeApi.lastSegment(path);
        instances.byPath.remove(path);
        instances.reportedAttributes.remove(name);
        Guests current = guests;
        if (current != null && guestNames.remove(name)) {
            guestCalls.add(() -> current.remove(name));
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        executor.close();
        login.close();
    }

    private record Reply(int status, String body) {}

    private void serve(HttpExchange exchange, AtomicInteger remaining, boolean needsToken) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Optional<Reply> reply;
            List<Runnable> calls;
            synchronized (this) {
                reply = remaining.get() == 0 ? Optional.empty() : respond(exchange, body, remaining, needsToken);
                calls = List.copyOf(guestCalls);
                guestCalls.clear();
            }
            calls.forEach(Runnable::run);
            if (reply.isPresent()) {
                byte[] bytes = reply.get().body().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json; charset=UTF-8");
                // On a reused connection, Nagle's algorithm delays each response by 40 ms.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(reply.get().status(), bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    /** Handles a request. Returns empty if its response is to be dropped. */
    private Optional<Reply> respond(HttpExchange exchange, String body, AtomicInteger remaining, boolean needsToken) {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath();
        boolean isLogin = path.equals(FakeGoogleLogin.TOKEN_PATH);
        boolean mutating = !method.equals("GET") && !isLogin;
        operations.tick();
        JsonObject response;
        int status = 200;
        try {
            if (needsToken && !isLogin) {
                login.authenticate(exchange.getRequestHeaders().getFirst("Authorization"));
            }
            response = isLogin ? login.issueToken() : handle(method, path, query(exchange), body, mutating);
        } catch (FakeComputeException apiError) {
            status = apiError.status;
            response = apiError.body();
        } catch (RuntimeException e) {
            status = 501;
            response = new FakeComputeException(501, "notImplemented", method + " " + path + ": " + e).body();
        }
        if (mutating
                && (faults.losesResponse() || (remaining.get() != UNLIMITED && remaining.decrementAndGet() == 0))) {
            return Optional.empty();
        }
        return Optional.of(new Reply(status, response.toString()));
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new TreeMap<>();
        String raw = exchange.getRequestURI().getRawQuery();
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    private JsonObject handle(String method, String path, Map<String, String> query, String body, boolean mutating) {
        if (faults.throttles()) {
            throw new FakeComputeException(403, "rateLimitExceeded", "Rate Limit Exceeded");
        }
        if (!queuedErrors.isEmpty()) {
            throw queuedErrors.remove();
        }
        String resourcePath = path.replaceFirst("^/compute/v1/projects/", "");
        if (forbiddenPaths.contains(resourcePath)) {
            throw new FakeComputeException(403, "forbidden", "Required permission for 'projects/" + resourcePath + "'");
        }
        if (!mutating) {
            return reads.read(resourcePath, query);
        }
        if (!path.startsWith(PROJECT_PATH)) {
            throw FakeComputeException.notFound(path.replaceFirst("^/compute/v1/", ""));
        }
        String relativePath = path.substring(PROJECT_PATH.length());
        String requestId = query.getOrDefault("requestId", "");
        ComputeRequestSchema.requireMatch("requestId", requestId, "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
        JsonObject previousOperation = operations.findByRequestId(requestId);
        if (previousOperation != null) {
            return previousOperation;
        }
        JsonObject json =
                body.isEmpty() ? new JsonObject() : JsonParser.parseString(body).getAsJsonObject();
        JsonObject operation = new FakeComputeMutations(this, "https://www.googleapis.com" + PROJECT_PATH)
                .handle(method, relativePath, json);
        mutations.add(method + " " + relativePath);
        operations.remember(requestId, operation);
        return operation;
    }

    /** Returns what guests need in place of Google's guest agent and metadata server. */
    public LabGuests.Agent guestAgent() {
        return new FakeGuestAgent(this);
    }

    /** Returns a driver that logs in to this mock and waits on its simulated clock. */
    public GoogleDriver driver() {
        return new GoogleDriver(environment(), new Pace() {
            @Override
            public Instant now() {
                return faults.time.instant();
            }

            @Override
            public void pause(Duration duration) {
                faults.time.sleep(duration);
            }
        });
    }
}
