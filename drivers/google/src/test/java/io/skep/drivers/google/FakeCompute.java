package io.skep.drivers.google;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An in-memory mock of the Compute Engine REST API (v1), served over HTTP. It implements the calls that skep uses, for
 * the project {@code acme}. Like the real service, it validates requests strictly and completes operations
 * asynchronously. Requests are handled one at a time.
 */
final class FakeCompute implements AutoCloseable {

    private static final String PROJECT_PATH = "/compute/v1/projects/acme/";
    private static final int UNLIMITED = Integer.MAX_VALUE;

    final FakeInstances instances = new FakeInstances();
    final FakeFirewalls firewalls = new FakeFirewalls();
    final FakeComputeOperations operations = new FakeComputeOperations();

    /** A log of the mutating requests, such as {@code POST global/firewalls}. */
    final List<String> mutations = new ArrayList<>();

    /** Errors to return for the next requests instead of handling them. */
    final Deque<FakeComputeException> queuedErrors = new ArrayDeque<>();

    /**
     * Counts down with each mutating request. The request that brings it to zero is executed, but its response is
     * dropped.
     */
    int dropResponseCountdown;

    private final List<HttpServer> servers = new ArrayList<>();
    private final String endpoint = openEndpoint(new AtomicInteger(UNLIMITED));

    String endpoint() {
        return endpoint;
    }

    /**
     * Opens another endpoint and returns its URL. The endpoint stops responding permanently after the given number of
     * mutating requests. The last of them is executed, but its response is dropped.
     */
    String openEndpoint(AtomicInteger remaining) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> serve(exchange, remaining));
            server.start();
            servers.add(server);
            return "http://127.0.0.1:" + server.getAddress().getPort();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    int resourceCount() {
        int disks = instances.byPath.values().stream()
                .mapToInt(instance -> instance.getAsJsonArray("disks").size())
                .sum();
        return instances.byPath.size() + disks + firewalls.byPath.size();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }

    private synchronized void serve(HttpExchange exchange, AtomicInteger remaining) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            String path = exchange.getRequestURI().getPath();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (remaining.get() == 0) {
                return;
            }
            operations.tick();
            boolean mutating = !method.equals("GET");
            JsonObject response;
            int status = 200;
            try {
                response = handle(method, path, query(exchange), body, mutating);
            } catch (FakeComputeException apiError) {
                status = apiError.status;
                response = apiError.body();
            } catch (RuntimeException e) {
                status = 501;
                response = new FakeComputeException(501, "notImplemented", method + " " + path + ": " + e).body();
            }
            if (mutating
                    && (--dropResponseCountdown == 0
                            || (remaining.get() != UNLIMITED && remaining.decrementAndGet() == 0))) {
                return;
            }
            byte[] bytes = response.toString().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json; charset=UTF-8");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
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
        if (!queuedErrors.isEmpty()) {
            throw queuedErrors.remove();
        }
        if (!path.startsWith(PROJECT_PATH)) {
            throw FakeComputeException.notFound(path.replaceFirst("^/compute/v1/", ""));
        }
        String relativePath = path.substring(PROJECT_PATH.length());
        if (!mutating) {
            return read(relativePath, query);
        }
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

    private JsonObject read(String relativePath, Map<String, String> query) {
        if (relativePath.equals("aggregated/instances")) {
            return instances.list("https://www.googleapis.com" + PROJECT_PATH, query.getOrDefault("filter", ""));
        }
        if (relativePath.equals("global/firewalls")) {
            return firewalls.list();
        }
        if (relativePath.contains("/operations/")) {
            return operations.get(relativePath.replace("/operations/", "/"));
        }
        JsonObject instance = instances.byPath.get(relativePath.replaceFirst("/getGuestAttributes$", ""));
        if (instance == null) {
            throw FakeComputeException.notFound("projects/acme/" + relativePath);
        }
        return relativePath.endsWith("/getGuestAttributes") ? instances.guestAttributes(instance) : instance;
    }
}
