package io.skep.plans.backends.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.core.format.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;

/** A mock server for Terraform's HTTP backend protocol, with configurable entity tags, locking and faults. */
final class StateServer implements AutoCloseable {
    final boolean sendsEtags;
    final boolean supportsLocking;
    boolean honorsConditions = true;

    private final HttpServer server;
    private final Deque<Integer> failures = new ArrayDeque<>();
    private final Map<String, byte[]> documents = new TreeMap<>();
    private Optional<String> holder = Optional.empty();
    private int writeCount;
    private String holderInfo = "";
    private int failingUnlocks;
    private int lostLockResponses;
    boolean describesLocks = true;
    /** Locks by POST and DELETE on {@code /lock}, and describes a conflict with some fields of the rejected request. */
    boolean imitatesGitLab;

    private final Deque<String> throttledMethods = new ArrayDeque<>();
    private String retryAfter = "";

    StateServer(boolean sendsEtags, boolean supportsLocking) throws IOException {
        this.sendsEtags = sendsEtags;
        this.supportsLocking = supportsLocking;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/shop", this::handle);
        server.start();
    }

    HttpSettings settings() {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/shop");
        if (imitatesGitLab) {
            return new HttpSettings(address, Optional.of(URI.create(address + "/lock")), "POST", "DELETE", "POST");
        }
        return new HttpSettings(
                address, supportsLocking ? Optional.of(address) : Optional.empty(), "LOCK", "UNLOCK", "POST");
    }

    /** Makes the next writes fail with these status codes. For 0, the write succeeds but its response is lost. */
    synchronized void failNextWrites(int... codes) {
        for (int code : codes) {
            failures.add(code);
        }
    }

    /** Responds with 429 and a {@code Retry-After} header to the next request with each of these methods, in turn. */
    synchronized void throttle(String wait, String... methods) {
        retryAfter = wait;
        throttledMethods.addAll(List.of(methods));
    }

    synchronized void setDocument(String text) {
        documents.put("/shop", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Acquires the lock on behalf of another process. */
    synchronized void holdLock(String info) {
        holder = Optional.of(info.replaceFirst(".*\"ID\":\"([^\"]*)\".*", "$1"));
        holderInfo = info;
    }

    synchronized boolean isLocked() {
        return holder.isPresent();
    }

    /** Makes the next unlock requests fail, and the next lock requests take effect but respond with an error. */
    synchronized void failLocking(int unlocks, int lockResponses) {
        failingUnlocks = unlocks;
        lostLockResponses = lockResponses;
    }

    /** Returns the paths of the stored documents. */
    synchronized List<String> paths() {
        return List.copyOf(documents.keySet());
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (!"Bearer token".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, 401, new byte[0]);
            return;
        }
        String method = exchange.getRequestMethod();
        if (imitatesGitLab && exchange.getRequestURI().getPath().endsWith("/lock")) {
            method = Map.of("POST", "LOCK", "DELETE", "UNLOCK").getOrDefault(method, "");
        }
        if (method.equals(throttledMethods.peek())) {
            throttledMethods.remove();
            exchange.getResponseHeaders().set("Retry-After", retryAfter);
            send(exchange, 429, new byte[0]);
            return;
        }
        switch (method) {
            case "GET" -> get(exchange);
            case "POST" -> post(exchange, body);
            case "LOCK" -> lock(exchange, new String(body, StandardCharsets.UTF_8));
            case "UNLOCK" -> {
                if (failingUnlocks > 0) {
                    failingUnlocks--;
                    send(exchange, 502, new byte[0]);
                } else {
                    holder = Optional.empty();
                    send(exchange, 200, new byte[0]);
                }
            }
            default -> send(exchange, 405, new byte[0]);
        }
    }

    private void get(HttpExchange exchange) throws IOException {
        Optional<byte[]> document = document(exchange);
        if (sendsEtags) {
            document.ifPresent(bytes -> exchange.getResponseHeaders().set("ETag", etag(bytes)));
        }
        send(exchange, document.isPresent() ? 200 : 404, document.orElse(new byte[0]));
    }

    private Optional<byte[]> document(HttpExchange exchange) {
        return Optional.ofNullable(documents.get(exchange.getRequestURI().getPath()));
    }

    private void post(HttpExchange exchange, byte[] body) throws IOException {
        Optional<byte[]> document = document(exchange);
        String ifMatch = exchange.getRequestHeaders().getFirst("If-Match");
        boolean mustBeNew = "*".equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
        boolean stale = (ifMatch != null && !document.map(this::etag).equals(Optional.of(ifMatch)))
                || (mustBeNew && document.isPresent());
        Optional<String> id =
                Optional.ofNullable(exchange.getRequestURI().getQuery()).map(text -> text.replace("ID=", ""));
        if (sendsEtags && honorsConditions && stale) {
            send(exchange, 412, new byte[0]);
        } else if (holder.isPresent() && !holder.equals(id)) {
            send(exchange, 423, new byte[0]);
        } else {
            Integer failure = failures.poll();
            if (failure == null || failure == 0) {
                documents.put(exchange.getRequestURI().getPath(), body);
                writeCount++;
            }
            if (failure != null && failure == 0) {
                exchange.close();
            } else {
                send(exchange, failure == null ? 200 : failure, new byte[0]);
            }
        }
    }

    private void lock(HttpExchange exchange, String info) throws IOException {
        if (holder.isPresent() && imitatesGitLab) {
            String echo = info.replaceFirst("\"ID\":\"[^\"]*\"", "\"ID\":\"" + holder.get() + "\"");
            send(exchange, 409, echo.getBytes(StandardCharsets.UTF_8));
        } else if (holder.isPresent()) {
            send(exchange, 423, (describesLocks ? holderInfo : "locked").getBytes(StandardCharsets.UTF_8));
        } else {
            holdLock(info);
            send(exchange, lostLockResponses-- > 0 ? 502 : 200, new byte[0]);
        }
    }

    private String etag(byte[] bytes) {
        return "\"" + writeCount + "-" + Sha256.hex(bytes) + "\"";
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
