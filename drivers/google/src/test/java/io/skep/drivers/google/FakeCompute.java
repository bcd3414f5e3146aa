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

    private static final String PROJECT = "/compute/v1/projects/acme/";
    private static final int ALL = Integer.MAX_VALUE;

    final FakeInstances instances = new FakeInstances();
    final FakeFirewalls firewalls = new FakeFirewalls();
    final Operations operations = new Operations();

    /** A log of the mutating requests, such as {@code POST global/firewalls}. */
    final List<String> changes = new ArrayList<>();

    /** Errors to return for the next requests instead of handling them. */
    final Deque<Refused> refusals = new ArrayDeque<>();

    /**
     * Counts down with each mutating request. The request that brings it to zero is executed, but its response is
     * dropped.
     */
    int losing;

    private final List<HttpServer> lines = new ArrayList<>();
    private final String endpoint = line(new AtomicInteger(ALL));

    String endpoint() {
        return endpoint;
    }

    /**
     * Opens another endpoint and returns its URL. The endpoint stops responding permanently after the given number of
     * mutating requests. The last of them is executed, but its response is dropped.
     */
    String line(AtomicInteger left) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> serve(exchange, left));
            server.start();
            lines.add(server);
            return "http://127.0.0.1:" + server.getAddress().getPort();
        } catch (IOException failed) {
            throw new java.io.UncheckedIOException(failed);
        }
    }

    int objects() {
        int disks = instances.all.values().stream()
                .mapToInt(instance -> instance.getAsJsonArray("disks").size())
                .sum();
        return instances.all.size() + disks + firewalls.all.size();
    }

    @Override
    public void close() {
        lines.forEach(each -> each.stop(0));
    }

    private synchronized void serve(HttpExchange exchange, AtomicInteger left) throws IOException {
        try (exchange) {
            String verb = exchange.getRequestMethod();
            String path = exchange.getRequestURI().getPath();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (left.get() == 0) {
                return;
            }
            operations.look();
            boolean changing = !verb.equals("GET");
            JsonObject answer;
            int status = 200;
            try {
                answer = answer(verb, path, query(exchange), body, changing);
            } catch (Refused refused) {
                status = refused.status;
                answer = refused.body();
            } catch (RuntimeException unforeseen) {
                status = 501;
                answer = new Refused(501, "notImplemented", verb + " " + path + ": " + unforeseen).body();
            }
            if (changing && (--losing == 0 || (left.get() != ALL && left.decrementAndGet() == 0))) {
                return;
            }
            byte[] bytes = answer.toString().getBytes(StandardCharsets.UTF_8);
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

    private JsonObject answer(String verb, String path, Map<String, String> query, String body, boolean changing) {
        if (!refusals.isEmpty()) {
            throw refusals.remove();
        }
        if (!path.startsWith(PROJECT)) {
            throw Refused.notFound(path.replaceFirst("^/compute/v1/", ""));
        }
        String rest = path.substring(PROJECT.length());
        if (!changing) {
            return read(rest, query);
        }
        String request = query.getOrDefault("requestId", "");
        Shape.matches("requestId", request, "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
        JsonObject earlier = operations.ofRequest(request);
        if (earlier != null) {
            return earlier;
        }
        JsonObject json =
                body.isEmpty() ? new JsonObject() : JsonParser.parseString(body).getAsJsonObject();
        JsonObject operation = new FakeActs(this, "https://www.googleapis.com" + PROJECT).act(verb, rest, json);
        changes.add(verb + " " + rest);
        operations.remember(request, operation);
        return operation;
    }

    private JsonObject read(String rest, Map<String, String> query) {
        if (rest.equals("aggregated/instances")) {
            return instances.listed("https://www.googleapis.com" + PROJECT, query.getOrDefault("filter", ""));
        }
        if (rest.equals("global/firewalls")) {
            return firewalls.listed();
        }
        if (rest.contains("/operations/")) {
            return operations.get(rest.replace("/operations/", "/"));
        }
        JsonObject instance = instances.all.get(rest.replaceFirst("/getGuestAttributes$", ""));
        if (instance == null) {
            throw Refused.notFound("projects/acme/" + rest);
        }
        return rest.endsWith("/getGuestAttributes") ? instances.told(instance) : instance;
    }
}
