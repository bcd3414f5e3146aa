package io.skep.drivers.openstack;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** An in-process HTTP mock of an OpenStack cloud. It rejects anything outside the published API references. */
final class FakeOpenStack implements AutoCloseable {

    private final HttpServer server;
    final FakeKeystone keystone;
    final FakeNeutron neutron = new FakeNeutron();
    final FakeNova nova = new FakeNova(neutron);
    /** The request lines, such as {@code POST /servers}, of all requests except authentication. */
    final List<String> requestLines = new CopyOnWriteArrayList<>();
    /** The request line whose next response is dropped after the request has been processed. */
    volatile String dropResponseTo = "";

    FakeOpenStack() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        keystone = new FakeKeystone(url());
        server.createContext("/v3/auth/tokens", this::login);
        server.createContext("/compute/v2.1", exchange -> serve(exchange, "/compute/v2.1"));
        server.createContext("/network/v2.0", exchange -> serve(exchange, "/network/v2.0"));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    Map<String, String> environment() {
        TreeMap<String, String> environment = new TreeMap<>(FakeKeystone.ENVIRONMENT);
        environment.put("OS_AUTH_URL", url() + "/v3");
        environment.put("OS_REGION_NAME", "north");
        return environment;
    }

    /** Counts the resources that topologies have created. */
    int countResources() {
        return nova.servers.size()
                + neutron.all("port").size()
                + neutron.all("floatingip").size()
                + neutron.all("security_group").size();
    }

    private void login(HttpExchange exchange) throws IOException {
        try {
            Map.Entry<String, Reply> result =
                    keystone.login(FakeOpenStackRequest.read(exchange, "").body());
            exchange.getResponseHeaders().add("X-Subject-Token", result.getKey());
            send(exchange, result.getValue());
        } catch (Reply.ApiError e) {
            send(exchange, e.reply);
        }
    }

    private void serve(HttpExchange exchange, String prefix) throws IOException {
        String token = Optional.ofNullable(exchange.getRequestHeaders().getFirst("X-Auth-Token"))
                .orElse("");
        if (!keystone.tokens.contains(token)) {
            send(
                    exchange,
                    Reply.keystoneError(401, "Unauthorized", "The request you have made requires authentication.")
                            .reply);
            return;
        }
        FakeOpenStackRequest request = FakeOpenStackRequest.read(exchange, prefix);
        requestLines.add(request.requestLine());
        Reply reply;
        byte[] content;
        synchronized (this) {
            try {
                reply = prefix.startsWith("/network") ? neutron.handle(request) : nova.handle(request);
            } catch (Reply.ApiError e) {
                reply = e.reply;
            }
            // Serialize under the lock: the reply refers to maps that the next request may modify.
            content = serialize(reply);
        }
        if (request.requestLine().equals(dropResponseTo)) {
            dropResponseTo = "";
            exchange.close();
            return;
        }
        send(exchange, reply.status(), content);
    }

    private static void send(HttpExchange exchange, Reply reply) throws IOException {
        send(exchange, reply.status(), serialize(reply));
    }

    private static byte[] serialize(Reply reply) {
        return reply.body().isEmpty() ? new byte[0] : FakeOpenStackRequest.JSON.writeValueAsBytes(reply.body());
    }

    private static void send(HttpExchange exchange, int status, byte[] content) throws IOException {
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, content.length == 0 ? -1 : content.length);
        exchange.getResponseBody().write(content);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
