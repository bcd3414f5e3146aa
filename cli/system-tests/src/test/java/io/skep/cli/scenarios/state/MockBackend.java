package io.skep.cli.scenarios.state;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A mock server for the {@code http} and {@code s3} backends: objects by path, conditional writes, and a listing of one bucket. */
final class MockBackend implements AutoCloseable {

    private static final String BUCKET = "/states/";

    private final HttpServer server;
    private final Map<String, byte[]> objects = new TreeMap<>();
    private BooleanSupplier down = () -> false;
    private Predicate<String> isWriteDenied = _ -> false;
    private boolean throttled;

    MockBackend() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Returns the {@code state} block for a backend type. */
    String block(String type) {
        String origin = "http://127.0.0.1:" + server.getAddress().getPort();
        return type.equals("http")
                ? "state {\n http { address = \"" + origin + "/shop\" }\n}"
                : "state {\n s3 {\n bucket = \"states\"\n region = \"local\"\n endpoint = \"" + origin + "\"\n}\n}";
    }

    synchronized List<String> paths() {
        return List.copyOf(objects.keySet());
    }

    /** Returns everything stored, with the Base64 entries of HTTP documents decoded. */
    synchronized String content() {
        return objects.values().stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .flatMap(text -> text.contains("\"skep_format\"") ? decodeEntries(text) : Stream.of(text))
                .collect(Collectors.joining("\n"));
    }

    /** Removes the entries of a state whose names match, to leave what an earlier release stored. */
    synchronized void removeEntries(String path, String names) {
        objects.keySet()
                .removeIf(key ->
                        key.startsWith(path) && key.substring(path.length()).matches(names));
        objects.computeIfPresent(path, (_, bytes) -> {
            JsonNode document = JsonMapper.shared().readTree(bytes);
            ((ObjectNode) document.path("kept"))
                    .properties()
                    .removeIf(entry -> entry.getKey().matches(names));
            return JsonMapper.shared().writeValueAsBytes(document);
        });
    }

    synchronized void clear() {
        objects.clear();
    }

    /** Makes the server respond with 503 while the condition holds. */
    synchronized void setDownWhile(BooleanSupplier condition) {
        down = condition;
    }

    /** Makes the server respond to the next request with 429 and a wait of one second. */
    synchronized void throttleOnce() {
        throttled = true;
    }

    /** Makes the server respond with 403 to every write of a journal object. */
    synchronized void denyJournalWrites() {
        denyWrites(path -> path.contains("journal"));
    }

    /** Makes the server respond with 403 to every write of a matching path. */
    synchronized void denyWrites(Predicate<String> paths) {
        isWriteDenied = paths;
    }

    private static Stream<String> decodeEntries(String document) {
        return JsonMapper.shared()
                .readTree(document)
                .path("kept")
                .valueStream()
                .map(entry -> new String(Base64.getDecoder().decode(entry.asString()), StandardCharsets.UTF_8));
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            byte[] stored = objects.get(path);
            String etag = "\"" + Arrays.hashCode(stored) + "\"";
            String ifMatch = exchange.getRequestHeaders().getFirst("If-Match");
            // On a reused connection, delayed ACKs add 40 ms to every response with a body.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.getResponseHeaders().set("ETag", etag);
            if (down.getAsBoolean()) {
                send(exchange, 503, new byte[0]);
            } else if (throttled) {
                throttled = false;
                exchange.getResponseHeaders().set("Retry-After", "1");
                send(exchange, 429, new byte[0]);
            } else if (BUCKET.equals(path + "/")) {
                send(exchange, 200, listing(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=", "")));
            } else if (exchange.getRequestMethod().equals("GET")) {
                send(exchange, stored == null ? 404 : 200, stored == null ? new byte[0] : stored);
            } else if (isWriteDenied.test(path)) {
                send(exchange, 403, new byte[0]);
            } else if (exchange.getRequestMethod().equals("DELETE")) {
                objects.remove(path);
                send(exchange, 200, new byte[0]);
            } else if ((ifMatch != null && !ifMatch.equals(etag))
                    || (stored != null && exchange.getRequestHeaders().containsKey("If-None-Match"))) {
                send(exchange, 412, new byte[0]);
            } else {
                objects.put(path, body);
                send(exchange, 200, new byte[0]);
            }
        }
    }

    private byte[] listing(String prefix) {
        return objects.keySet().stream()
                .filter(path -> path.startsWith(BUCKET + prefix))
                .map(path -> "<Contents><Key>" + path.substring(BUCKET.length()) + "</Key></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
