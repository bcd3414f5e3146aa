package io.skep.cli.ui;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves the page on the loopback interface. Every path starts with a random token. A cookie would not do, because a
 * browser sends it to every other port of the same host too.
 */
public final class UiServer implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";
    private static final int TOKEN_BYTES = 20;
    private static final String LOGS = "api/logs/";
    private static final String EXTRAS = "api/extras/";

    /** Refusing other names defeats DNS rebinding. Any port is allowed, so that {@code ssh -L} can choose its own. */
    private static final Pattern LOOPBACK_HOST = Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d{1,5})?");

    private static final Pattern ASSET = Pattern.compile("(?:[a-z]+/)?[a-z-]+\\.(html|css|js|svg)");
    private static final Map<String, String> ASSET_TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none';"
                    + " form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "no-referrer",
            "X-Content-Type-Options",
            "nosniff",
            "Cache-Control",
            "no-store");

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private final FleetApi api;
    private final String root;

    private UiServer(HttpServer server, FleetApi api) {
        byte[] token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        this.server = server;
        this.api = api;
        this.root = "/" + HexFormat.of().formatHex(token) + "/";
    }

    /** Starts a server on the given port, or on a free one if it is 0. */
    public static UiServer start(int port, FleetApi api) {
        try {
            UiServer ui = new UiServer(
                    HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), port), 0), api);
            ui.server.setExecutor(ui.executor);
            ui.server.createContext("/", ui::handle);
            ui.server.start();
            return ui;
        } catch (IOException e) {
            throw new UserError(
                    "Cannot listen on " + ADDRESS + ":" + port + ": " + e.getMessage()
                            + ". Choose another port with -port, or omit it to use a free one.",
                    e);
        }
    }

    /** Returns the page's URL, which contains the token. */
    public String url() {
        return "http://" + ADDRESS + ":" + server.getAddress().getPort() + root;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            HEADERS.forEach(exchange.getResponseHeaders()::set);
            List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
            String path = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "");
            if (hosts.size() != 1 || !LOOPBACK_HOST.matcher(hosts.getFirst()).matches()) {
                sendText(exchange, 403, "This page is served only as 127.0.0.1 or localhost.");
            } else if (!hasToken(path + "/")) {
                sendText(exchange, 403, "The token is missing or wrong. Open the URL that `skep ui` printed.");
            } else if (!exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET");
                sendText(exchange, 405, "This page is read-only.");
            } else if (path.length() < root.length()) {
                exchange.getResponseHeaders().set("Location", root);
                exchange.sendResponseHeaders(302, -1);
            } else {
                route(exchange, path.substring(root.length()));
            }
        }
    }

    private boolean hasToken(String path) {
        return path.length() >= root.length()
                && MessageDigest.isEqual(
                        root.getBytes(StandardCharsets.UTF_8),
                        path.substring(0, root.length()).getBytes(StandardCharsets.UTF_8));
    }

    private void route(HttpExchange exchange, String path) throws IOException {
        Matcher asset = ASSET.matcher(path.isEmpty() ? "index.html" : path);
        Optional<byte[]> body;
        try {
            body = asset.matches() ? readAsset(asset.group()) : query(path);
        } catch (RuntimeException e) {
            // The message is not redacted, so only the type and the place are shown.
            sendText(
                    exchange,
                    500,
                    "Internal error in skep: " + e.getClass().getName() + " at "
                            + Stream.of(e.getStackTrace()).limit(1).toList() + ". Please report it.");
            return;
        }
        if (body.isEmpty()) {
            sendText(exchange, 404, "Not found.");
            return;
        }
        String tag = "\"" + Sha256.hex(body.get()) + "\"";
        exchange.getResponseHeaders().set("ETag", tag);
        exchange.getResponseHeaders().set("Skep-Time", api.now().toString());
        if (tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            exchange.sendResponseHeaders(304, -1);
        } else {
            send(
                    exchange,
                    200,
                    asset.matches() ? ASSET_TYPES.getOrDefault(asset.group(1), "") : "application/json",
                    body.get());
        }
    }

    private Optional<byte[]> query(String path) {
        if (path.equals("api/fleet")) {
            return Optional.of(api.fleet());
        } else if (path.startsWith(EXTRAS)) {
            return api.extras(path.substring(EXTRAS.length()));
        }
        return path.startsWith(LOGS) ? api.logs(path.substring(LOGS.length())) : Optional.empty();
    }

    private static Optional<byte[]> readAsset(String name) throws IOException {
        try (InputStream asset = UiServer.class.getResourceAsStream("assets/" + name)) {
            return asset == null ? Optional.empty() : Optional.of(asset.readAllBytes());
        }
    }

    private static void sendText(HttpExchange exchange, int status, String text) throws IOException {
        send(exchange, status, "text/plain", (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
        } else {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}
