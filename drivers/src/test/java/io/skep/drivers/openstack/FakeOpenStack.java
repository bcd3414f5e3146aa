package io.skep.drivers.openstack;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.Driver;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.support.Waiting;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** An in-process HTTP mock of an OpenStack cloud. It rejects anything outside the published API references. */
public final class FakeOpenStack implements MockCloud {

    private final HttpServer server;
    final FakeKeystone keystone;
    final FakeNeutron neutron = new FakeNeutron();
    final OpenStackFaults faults = new OpenStackFaults();
    final FakeNova nova = new FakeNova(neutron, faults);
    /** The request lines, such as {@code POST /servers}, of all requests except authentication. */
    final List<String> requestLines = new CopyOnWriteArrayList<>();
    /** The request line whose next response is dropped after the request has been processed. */
    volatile String dropResponseTo = "";

    /** The request line that the cloud's policy forbids. */
    volatile String forbidden = "";

    /** The unpacked size of every image, which Glance reports and Nova does not. */
    volatile long imageBytes = 3L << 30;

    private volatile Optional<Guests> guests = Optional.empty();
    private final Map<String, String> guestNames = new ConcurrentHashMap<>();

    public FakeOpenStack() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        keystone = new FakeKeystone(url());
        server.createContext("/v3/auth/tokens", this::login);
        Map.<String, Function<FakeOpenStackRequest, Reply>>of(
                        "/compute/v2.1",
                        nova::handle,
                        "/network/v2.0",
                        neutron::handle,
                        "/image/v2",
                        _ -> new Reply(200, Map.of("virtual_size", imageBytes)),
                        "/volume/v3",
                        _ -> volumeLimits())
                .forEach((prefix, service) ->
                        server.createContext(prefix, exchange -> serve(exchange, prefix, service)));
        server.start();
    }

    private Reply volumeLimits() {
        return Reply.of(
                200, "limits", Map.of("absolute", Map.of("maxTotalVolumeGigabytes", 100, "totalGigabytesUsed", 0)));
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public Map<String, String> environment() {
        TreeMap<String, String> environment = new TreeMap<>(FakeKeystone.ENVIRONMENT);
        environment.put("OS_AUTH_URL", url() + "/v3");
        environment.put("OS_REGION_NAME", "north");
        return environment;
    }

    @Override
    public int objects() {
        synchronized (faults) {
            return nova.servers.size()
                    + neutron.all("port").size()
                    + neutron.all("floatingip").size()
                    + neutron.all("security_group").size()
                    + nova.keyPairs.size();
        }
    }

    @Override
    public void runMachinesOn(Guests guests) {
        this.guests = Optional.of(guests);
    }

    /** Returns a driver for this mock that waits in simulated time. */
    public Driver driver() {
        return new OpenStackDriver(
                environment(), new Waiting(faults.time, faults.time), _ -> JdkHttpTransport.forCloud(Optional.empty()));
    }

    /** Adds a running server and its key pair as Docker Machine creates them, and returns the server's ID. */
    public String addExternalMachine(String name, String keyPair, Guests.Addresses addresses) {
        String id = "external-" + name;
        synchronized (faults) {
            nova.keyPairs.add(keyPair);
            nova.servers.put(
                    id,
                    new TreeMap<>(Map.of(
                            "id",
                            id,
                            "name",
                            name,
                            "status",
                            "ACTIVE",
                            "metadata",
                            Map.of(),
                            "addresses",
                            Map.of(
                                    "inner",
                                    List.of(
                                            address(addresses.privateAddress(), "fixed"),
                                            address(addresses.publicAddress(), "floating"))))));
        }
        return id;
    }

    private static Map<String, Object> address(String address, String type) {
        return Map.of("addr", address, "version", 4, "OS-EXT-IPS:type", type);
    }

    private void serve(HttpExchange exchange, String prefix, Function<FakeOpenStackRequest, Reply> service)
            throws IOException {
        String token = Optional.ofNullable(exchange.getRequestHeaders().getFirst("X-Auth-Token"))
                .orElse("");
        FakeOpenStackRequest request = FakeOpenStackRequest.read(exchange, prefix);
        Reply reply;
        byte[] content;
        boolean drop = false;
        List<String> deleted;
        synchronized (faults) {
            try {
                faults.admit(keystone);
                if (!keystone.tokens.contains(token)) {
                    throw Reply.keystoneError(
                            401, "Unauthorized", "The request you have made requires authentication.");
                }
                requestLines.add(request.requestLine());
                if (request.requestLine().equals(forbidden)) {
                    throw Reply.novaError(403, "forbidden", "Policy doesn't allow this to be performed.");
                }
                reply = faults.distort(request, service.apply(request));
                drop = !request.method().equals("GET") && faults.losesResponse();
            } catch (Reply.ApiError e) {
                reply = e.reply;
            }
            // Serialize under the lock: the reply refers to maps that the next request may modify.
            content = serialize(reply);
            deleted = guestNames.keySet().stream()
                    .filter(id -> !nova.servers.containsKey(id))
                    .toList();
        }
        for (String id : deleted) {
            Optional.ofNullable(guestNames.remove(id)).ifPresent(guests.orElseThrow()::remove);
        }
        if (guests.isPresent() && request.requestLine().equals("POST /servers") && reply.status() == 202) {
            boot(
                    FakeOpenStackRequest.JSON.readTree(content).at("/server/id").asString(),
                    request.body().path("server"));
        }
        if (drop || request.requestLine().equals(dropResponseTo)) {
            dropResponseTo = "";
            exchange.close();
            return;
        }
        if (reply.status() == 429) {
            exchange.getResponseHeaders().add("Retry-After", Long.toString(faults.retryAfter.toSeconds()));
        }
        send(exchange, reply.status(), content);
    }

    private void boot(String id, JsonNode request) {
        String name = request.path("name").asString();
        Guests.Addresses addresses = guests.orElseThrow()
                .boot(name, Base64.getDecoder().decode(request.path("user_data").asString("")));
        guestNames.put(id, name);
        synchronized (faults) {
            // Without a floating IP, skep connects to the fixed address.
            String fixed = neutron.setFloatingAddress(id, addresses.publicAddress())
                    ? addresses.privateAddress()
                    : addresses.publicAddress();
            nova.server(id).put("addresses", Map.of("inner", List.of(address(fixed, "fixed"))));
        }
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
