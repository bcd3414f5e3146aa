package io.skep.plans.backends.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.core.format.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/**
 * A strict mock S3 bucket. It rejects invalid signatures and stale timestamps, lists three keys per page, and honors
 * conditional writes. Tests can inject faults.
 */
final class StrictBucket implements AutoCloseable {
    static final S3Credentials CREDENTIALS = new S3Credentials("id", "secret", Optional.of("session"));

    private static final int PAGE_SIZE = 3;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private final HttpServer server;
    private final TreeMap<String, byte[]> objects = new TreeMap<>();
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final List<String> requests = new ArrayList<>();
    private boolean honorsConditions = true;

    /** A fault that affects one write request. */
    enum Fault {
        /** The write takes effect, but the connection closes without a response. */
        RESPONSE_LOST,
        /** The server responds with 503 and writes nothing. */
        SLOW_DOWN,
        /** The server responds with 409 although the object does not exist, as when two concurrent writes both fail. */
        CONFLICT
    }

    StrictBucket() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    S3Settings settings() {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new S3Settings("hives", "shop one", "eu-west-1", Optional.of(address));
    }

    synchronized void injectFault(Fault fault) {
        faults.add(fault);
    }

    synchronized void ignoreConditions() {
        honorsConditions = false;
    }

    synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    synchronized Map<String, byte[]> objects() {
        return new TreeMap<>(objects);
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getRawPath();
        SortedMap<String, String> query = parseQuery(exchange.getRequestURI().getRawQuery());
        requests.add(exchange.getRequestMethod() + " " + path);
        if (!hasValidSignature(exchange, path, query, body)) {
            send(exchange, 403, "<Error><Code>SignatureDoesNotMatch</Code></Error>");
        } else if (!path.startsWith("/hives/")) {
            send(exchange, 404, "<Error><Code>NoSuchBucket</Code></Error>");
        } else {
            String key =
                    URLDecoder.decode(path.substring("/hives/".length()).replace("+", "%2B"), StandardCharsets.UTF_8);
            switch (exchange.getRequestMethod()) {
                case "GET" -> get(exchange, key, query);
                case "PUT" -> put(exchange, key, body);
                case "DELETE" -> {
                    objects.remove(key);
                    send(exchange, 204, "");
                }
                default -> send(exchange, 405, "");
            }
        }
    }

    private void get(HttpExchange exchange, String key, SortedMap<String, String> query) throws IOException {
        byte[] content = objects.get(key);
        if (key.isEmpty()) {
            send(exchange, 200, listPage(query));
        } else if (content == null) {
            send(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else {
            send(exchange, 200, content);
        }
    }

    private void put(HttpExchange exchange, String key, byte[] body) throws IOException {
        Fault fault = faults.poll();
        boolean mustBeAbsent = "*".equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
        if (fault == Fault.SLOW_DOWN) {
            send(exchange, 503, "<Error><Code>SlowDown</Code></Error>");
        } else if (fault == Fault.CONFLICT) {
            send(exchange, 409, "<Error><Code>ConditionalRequestConflict</Code></Error>");
        } else if (mustBeAbsent && honorsConditions && objects.containsKey(key)) {
            send(exchange, 412, "<Error><Code>PreconditionFailed</Code></Error>");
        } else {
            objects.put(key, body);
            if (fault == Fault.RESPONSE_LOST) {
                exchange.close();
            } else {
                send(exchange, 200, "");
            }
        }
    }

    private String listPage(SortedMap<String, String> query) {
        String prefix = query.getOrDefault("prefix", "");
        String after = query.getOrDefault("continuation-token", "");
        List<String> keys = objects.tailMap(after, false).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .toList();
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\"?><ListBucketResult>");
        keys.stream()
                .limit(PAGE_SIZE)
                .forEach(key -> xml.append("<Contents><Key>")
                        .append(key.replace("&", "&amp;"))
                        .append("</Key></Contents>"));
        if (keys.size() > PAGE_SIZE) {
            xml.append("<NextContinuationToken>")
                    .append(keys.get(PAGE_SIZE - 1))
                    .append("</NextContinuationToken>");
        }
        return xml.append("</ListBucketResult>").toString();
    }

    private static boolean hasValidSignature(
            HttpExchange exchange, String path, SortedMap<String, String> query, byte[] body) {
        TreeMap<String, String> headers = new TreeMap<>();
        String authorization = Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .orElse("");
        String names = authorization.replaceFirst(".*SignedHeaders=", "").replaceFirst(",.*", "");
        for (String name : names.split(";", -1)) {
            headers.put(
                    name,
                    Optional.ofNullable(exchange.getRequestHeaders().getFirst(name))
                            .orElse(""));
        }
        String time = headers.getOrDefault("x-amz-date", "");
        if (!time.matches("\\d{8}T\\d{6}Z") || !Sha256.hex(body).equals(headers.remove("x-amz-content-sha256"))) {
            return false;
        }
        Instant signedAt = Instant.parse(time.replaceFirst("(....)(..)(..T..)(..)(..Z)", "$1-$2-$3:$4:$5"));
        headers.remove("x-amz-date");
        headers.remove("x-amz-security-token");
        String expected = new SignatureV4(CREDENTIALS, "eu-west-1")
                .sign(exchange.getRequestMethod(), path, query, headers, body, signedAt)
                .get("authorization");
        return headers.containsKey("host")
                && Duration.between(signedAt, Instant.now()).abs().compareTo(MAX_CLOCK_SKEW) < 0
                && authorization.equals(expected);
    }

    private static SortedMap<String, String> parseQuery(String raw) {
        TreeMap<String, String> query = new TreeMap<>();
        for (String parameter : Optional.ofNullable(raw).orElse("").split("&", -1)) {
            int separator = parameter.indexOf('=');
            if (separator > 0) {
                query.put(
                        URLDecoder.decode(parameter.substring(0, separator), StandardCharsets.UTF_8),
                        URLDecoder.decode(parameter.substring(separator + 1), StandardCharsets.UTF_8));
            }
        }
        return query;
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        send(exchange, status, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
