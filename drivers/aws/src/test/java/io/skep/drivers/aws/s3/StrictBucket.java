package io.skep.drivers.aws.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.backends.s3.S3Settings;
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
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * A strict mock S3 bucket. It rejects unknown keys, expired sessions, stale timestamps and content that is not signed,
 * demands a checksum as Object Lock does, lists three keys per page, and honors conditional writes. Tests can inject faults. {@link SeaweedBackendTest} has a
 * server that verifies signatures.
 */
final class StrictBucket implements AutoCloseable {
    static final Map<String, String> CREDENTIALS =
            Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_SESSION_TOKEN", "session");

    private static final int PAGE_SIZE = 3;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private final HttpServer server;
    private final TreeMap<String, byte[]> objects = new TreeMap<>();
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final List<String> requests = new ArrayList<>();
    private boolean honorsConditions = true;
    private boolean implementsConditions = true;
    private boolean hasDirectories;
    private final Set<String> directories = new TreeSet<>();
    private String session = "session";
    private Optional<String> retryAfter = Optional.empty();

    /** A fault that affects one write request. */
    enum Fault {
        /** The write takes effect, but the connection closes without a response. */
        RESPONSE_LOST,
        /** The server responds with 503 and writes nothing. */
        SLOW_DOWN,
        /** The server responds with 409 although the object does not exist, as when two concurrent writes both fail. */
        CONFLICT,
        /** The server responds with 400 because the content arrived too slowly. */
        REQUEST_TIMEOUT
    }

    StrictBucket() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    S3Settings settings() {
        return TestBuckets.settings("hives", "shop one", address());
    }

    RemoteBackend client() {
        return TestBuckets.client(settings(), CREDENTIALS);
    }

    /** Behaves like SeaweedFS: the parent of a key reads as an empty object, and cannot be written until it is deleted. */
    synchronized void keepDirectories() {
        hasDirectories = true;
    }

    /** Makes every other session token count as expired. */
    synchronized void acceptOnlySession(String token) {
        session = token;
    }

    /** Adds a {@code Retry-After} header to {@link Fault#SLOW_DOWN}. */
    synchronized void askToWait(String seconds) {
        retryAfter = Optional.of(seconds);
    }

    synchronized void injectFault(Fault fault) {
        faults.add(fault);
    }

    synchronized void ignoreConditions() {
        honorsConditions = false;
    }

    synchronized void refuseConditions() {
        implementsConditions = false;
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
        // On a reused connection, delayed ACKs add 40 ms to every response with a body.
        exchange.getResponseHeaders().set("Connection", "close");
        String authorization = header(exchange, "Authorization");
        String token = header(exchange, "x-amz-security-token");
        if (!authorization.contains("Credential=id/")) {
            send(exchange, 403, "<Error><Code>InvalidAccessKeyId</Code></Error>");
        } else if (!authorization.contains("/eu-west-1/s3/")) {
            exchange.getResponseHeaders().set("x-amz-bucket-region", "eu-west-1");
            send(exchange, 400, "<Error><Code>AuthorizationHeaderMalformed</Code></Error>");
        } else if (!token.equals(session)) {
            send(exchange, 400, "<Error><Code>ExpiredToken</Code><Message>" + token + "</Message></Error>");
        } else if (!isRecent(header(exchange, "x-amz-date"))) {
            send(exchange, 403, "<Error><Code>RequestTimeTooSkewed</Code></Error>");
        } else if (!Sha256.hex(body).equals(header(exchange, "x-amz-content-sha256"))) {
            send(exchange, 400, "<Error><Code>XAmzContentSHA256Mismatch</Code></Error>");
        } else if (path.equals("/hives")) {
            send(exchange, 200, listPage(query));
        } else if (!path.startsWith("/hives/")) {
            send(exchange, 404, "<Error><Code>NoSuchBucket</Code></Error>");
        } else {
            String key =
                    URLDecoder.decode(path.substring("/hives/".length()).replace("+", "%2B"), StandardCharsets.UTF_8);
            switch (exchange.getRequestMethod()) {
                case "GET" -> get(exchange, key);
                case "PUT" -> put(exchange, key, body);
                case "DELETE" -> {
                    objects.remove(key);
                    directories.remove(key);
                    send(exchange, 204, "");
                }
                default -> send(exchange, 405, "");
            }
        }
    }

    private void get(HttpExchange exchange, String key) throws IOException {
        byte[] content = objects.get(key);
        if (directories.contains(key)) {
            send(exchange, 200, "");
        } else if (content == null) {
            send(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else {
            send(exchange, 200, content);
        }
    }

    private void put(HttpExchange exchange, String key, byte[] body) throws IOException {
        Fault fault = faults.poll();
        boolean mustBeAbsent = "*".equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
        if (!Md5Utils.md5AsBase64(body).equals(header(exchange, "Content-MD5"))) {
            send(exchange, 400, "<Error><Code>InvalidRequest</Code></Error>");
        } else if (mustBeAbsent && !implementsConditions) {
            send(exchange, 501, "<Error><Code>NotImplemented</Code></Error>");
        } else if (fault == Fault.SLOW_DOWN) {
            retryAfter.ifPresent(wait -> exchange.getResponseHeaders().set("Retry-After", wait));
            send(exchange, 503, "<Error><Code>SlowDown</Code></Error>");
        } else if (fault == Fault.REQUEST_TIMEOUT) {
            send(exchange, 400, "<Error><Code>RequestTimeout</Code></Error>");
        } else if (fault == Fault.CONFLICT) {
            send(exchange, 409, "<Error><Code>ConditionalRequestConflict</Code></Error>");
        } else if (directories.contains(key)) {
            send(exchange, 500, "<Error><Code>InternalError</Code></Error>");
        } else if (mustBeAbsent && honorsConditions && objects.containsKey(key)) {
            send(exchange, 412, "<Error><Code>PreconditionFailed</Code></Error>");
        } else {
            objects.put(key, body);
            if (hasDirectories) {
                directories.add(key.substring(0, key.lastIndexOf('/')));
            }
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

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }

    private static boolean isRecent(String timestamp) {
        Instant signedAt = Instant.parse(timestamp.replaceFirst("(....)(..)(..T..)(..)(..Z)", "$1-$2-$3:$4:$5"));
        return Duration.between(signedAt, Instant.now()).abs().compareTo(MAX_CLOCK_SKEW) < 0;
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
