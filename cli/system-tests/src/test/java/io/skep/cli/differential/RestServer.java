package io.skep.cli.differential;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A REST API of JSON objects in collections. It records the order of the changes to each collection. */
final class RestServer implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private final SortedMap<String, Entries> objects = new TreeMap<>();
    private final SortedMap<String, String> changes = new TreeMap<>();

    RestServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Entries sent = body.isBlank() ? Entries.NONE : JsonValues.parseEntries(body);
            String path = exchange.getRequestURI().getPath()
                    + (method.equals("POST") ? "/" + Values.textOf(sent, "id").orElseThrow() : "");
            // A request that should have waited for this one overtakes it.
            if (!method.equals("GET") && isSlow(path, sent)) {
                Thread.sleep(500);
            }
            Optional<Value> answer = answer(method, path, sent);
            byte[] bytes =
                    JsonValues.toJson(answer.orElse(Entries.NONE)).toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.isPresent() ? 200 : 404, bytes.length);
            exchange.getResponseBody().write(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isSlow(String path, Entries sent) {
        return objects.getOrDefault(path, sent).entries().containsKey("slow");
    }

    private synchronized Optional<Value> answer(String method, String path, Entries sent) {
        if (method.equals("GET")) {
            boolean isCollection = path.lastIndexOf('/') == 0;
            return isCollection
                    ? Optional.of(new Items(
                            List.copyOf(objects.subMap(path + "/", path + "0").values())))
                    : Optional.ofNullable(objects.get(path));
        }
        changes.merge(path.substring(0, path.lastIndexOf('/')), method + " " + path, (a, b) -> a + ", " + b);
        if (method.equals("DELETE")) {
            return Optional.ofNullable(objects.remove(path));
        }
        objects.put(path, sent);
        return Optional.of(sent);
    }

    /** Returns the objects, and the changes since the last call. */
    synchronized List<String> describe() {
        List<String> lines = new ArrayList<>(changes.values());
        changes.clear();
        objects.forEach((path, object) -> lines.add(path + " " + JsonValues.toJson(object)));
        return lines;
    }

    synchronized void alter() {
        objects.replaceAll((_, object) -> object.with("altered", Values.bool(true)));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
