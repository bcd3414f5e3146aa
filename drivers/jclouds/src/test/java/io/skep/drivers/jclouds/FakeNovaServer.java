package io.skep.drivers.jclouds;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.contract.InjectedFaults;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An in-process mock of Keystone v3 and Nova 2.1, served over HTTP. Responses follow the API references as far as
 * jclouds reads them. Like the real Nova, it allows duplicate server names and resumes only suspended servers. Requests
 * are handled one at a time.
 */
public final class FakeNovaServer implements MockCloud {
    static final String TASK = "OS-EXT-STS:task_state";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String TIMESTAMP = "2026-12-01T10:00:00Z";
    private static final Set<String> SERVER_FIELDS =
            Set.of("name", "imageRef", "flavorRef", "metadata", "user_data", "security_groups", "networks");

    private static final String TOKEN = """
            {"token": {"methods": ["password"], "expires_at": "2099-01-01T00:00:00.000000Z", "issued_at": "2026-12-01T10:00:00.000000Z", "audit_ids": ["a"],
              "user": {"id": "u1", "name": "ada", "domain": {"id": "default", "name": "Default"}},
              "catalog": [{"id": "c1", "type": "compute", "name": "nova",
                "endpoints": [{"id": "e1", "interface": "public", "region": "north", "region_id": "north", "url": "URL/v2.1"}]}]}}
            """;

    private static final String IMAGES = """
            {"images": [{"id": "i1", "name": "Debian 13", "status": "ACTIVE", "progress": 100, "minDisk": 0, "minRam": 0, "metadata": {}, "links": []}]}
            """;

    private static final String FLAVORS = """
            {"flavors": [{"id": "1", "name": "small", "vcpus": 1, "ram": 2048, "disk": 10, "links": []},
                         {"id": "15", "name": "diskless", "vcpus": 1, "ram": 1024, "disk": 0, "links": []},
                         {"id": "2", "name": "large", "vcpus": 4, "ram": 8192, "disk": 40, "links": []},
                         {"id": "3", "name": "large-gpu", "vcpus": 4, "ram": 8192, "disk": 40, "links": []}]}
            """;

    private record Reply(int status, String body) {
        static Reply of(int status, String name, Object value) {
            return new Reply(status, JSON.writeValueAsString(Map.of(name, value)));
        }

        static Reply fault(int status, String name, String message) {
            return of(status, name, Map.of("code", status, "message", message));
        }
    }

    final Map<String, ObjectNode> servers = new ConcurrentSkipListMap<>();
    /** The request body for each server that was created. */
    final List<JsonNode> createRequests = new CopyOnWriteArrayList<>();
    /**
     * Replaces the responses to the next successful create requests. Each entry is an HTTP status, or 0 for no response
     * at all.
     */
    final Queue<Integer> lostResponses = new ConcurrentLinkedQueue<>();

    /** The method and path of every request. */
    final List<String> requestLines = new CopyOnWriteArrayList<>();

    final InjectedFaults faults = new InjectedFaults(Duration.ofSeconds(7), InjectedFaults.Token.RENEWABLE);

    private volatile Optional<Guests> guests = Optional.empty();
    private final AtomicInteger tokenCounter = new AtomicInteger();
    private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger serverCounter = new AtomicInteger();

    public FakeNovaServer() throws IOException {
        http.createContext("/", this::serve);
        http.start();
    }

    @Override
    public int objects() {
        return servers.size();
    }

    @Override
    public void runMachinesOn(Guests guests) {
        this.guests = Optional.of(guests);
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "OS_AUTH_URL", url() + "/v3", "OS_USERNAME", "ada", "OS_PASSWORD", "s3cret", "OS_PROJECT_NAME", "bees");
    }

    private String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /** Adds a server that is already running. */
    ObjectNode add(String name) {
        int number = serverCounter.incrementAndGet();
        ObjectNode server = JSON.createObjectNode()
                .put("id", "s" + number)
                .put("name", name)
                .put("status", "ACTIVE")
                .put("hostId", "h1")
                .put("tenant_id", "p1")
                .put("user_id", "u1")
                .put("created", TIMESTAMP)
                .put("updated", TIMESTAMP);
        server.putObject("image").put("id", "i1");
        server.putObject("flavor").put("id", "1");
        server.putObject("metadata");
        server.putArray("links");
        server.putObject("addresses")
                .putArray("inner")
                .addObject()
                .put("version", 4)
                .put("addr", "127.0.1." + number);
        servers.put("s" + number, server);
        return server;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String requestLine = exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().getPath().replace("/v2.1", "");
            requestLines.add(requestLine);
            Reply reply = handleWithFaults(requestLine, exchange);
            if (reply.status() != 0) {
                byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("X-Subject-Token", "token" + tokenCounter.get());
                if (reply.status() == 429) {
                    exchange.getResponseHeaders().add("Retry-After", Long.toString(faults.retryAfter.toSeconds()));
                }
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Reply handleWithFaults(String requestLine, HttpExchange exchange) throws IOException {
        JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
        String marker =
                Objects.toString(exchange.getRequestURI().getQuery(), "").replaceFirst(".*marker=", "");
        if (faults.throttles()) {
            return Reply.fault(429, "overLimit", "This request was rate-limited.");
        }
        if (requestLine.equals("POST /v3/auth/tokens")) {
            return handle(requestLine, marker, body);
        }
        if (faults.expiresToken()) {
            tokenCounter.incrementAndGet();
        }
        if (!("token" + tokenCounter.get()).equals(exchange.getRequestHeaders().getFirst("X-Auth-Token"))) {
            return Reply.fault(401, "error", "The request you have made requires authentication.");
        }
        Reply reply = handle(requestLine, marker, body);
        return !requestLine.startsWith("GET") && faults.losesResponse() ? new Reply(0, "") : reply;
    }

    /** Like Nova, links to a next page whenever this one is full, so the last page is empty. */
    private Reply list(String field, Iterable<? extends JsonNode> items, String marker) {
        ObjectNode reply = JSON.createObjectNode();
        ArrayNode page = reply.putArray(field);
        for (JsonNode item : items) {
            String id = item.path("id").asString();
            if (id.compareTo(marker) > 0 && !faults.omits(id)) {
                page.add(item);
                if (faults.isPaginated()) {
                    reply.putArray(field + "_links")
                            .addObject()
                            .put("rel", "next")
                            .put("href", url() + "/v2.1/" + field + "/detail?marker=" + id);
                    break;
                }
            }
        }
        return new Reply(200, reply.toString());
    }

    private Reply handle(String requestLine, String marker, JsonNode body) {
        return switch (requestLine) {
            case "POST /v3/auth/tokens" ->
                body.at("/auth/identity/password/user/password").asString("").equals("s3cret")
                        ? new Reply(201, TOKEN.replace("URL", url()))
                        : Reply.fault(401, "error", "The request you have made requires authentication.");
            case "GET /extensions" ->
                Reply.of(
                        200,
                        "extensions",
                        List.of(Map.of(
                                "alias",
                                "os-security-groups",
                                "name",
                                "SecurityGroups",
                                "description",
                                "",
                                "links",
                                List.of(),
                                "namespace",
                                "http://docs.openstack.org/compute/ext/fake_xml",
                                "updated",
                                TIMESTAMP)));
            case "GET /os-security-groups" ->
                Reply.of(
                        200,
                        "security_groups",
                        List.of(Map.of(
                                "id",
                                "g1",
                                "name",
                                "swarm",
                                "tenant_id",
                                "p1",
                                "description",
                                "",
                                "rules",
                                List.of())));
            case "GET /images/detail" -> list("images", JSON.readTree(IMAGES).path("images"), marker);
            case "GET /flavors/detail" -> list("flavors", JSON.readTree(FLAVORS).path("flavors"), marker);
            case "GET /servers/detail" -> list("servers", servers.values(), marker);
            case "POST /servers" -> create(body.path("server"));
            default -> handleServerRequest(requestLine, body);
        };
    }

    private Reply create(JsonNode request) {
        if (!SERVER_FIELDS.containsAll(request.propertyNames())) {
            return Reply.fault(400, "badRequest", "Additional properties are not allowed: " + request.propertyNames());
        }
        if (request.path("user_data").asString("").length() > 65535
                || request.path("metadata")
                        .valueStream()
                        .anyMatch(value -> value.asString().length() > 255)) {
            return Reply.fault(400, "badRequest", "Invalid input: too long");
        }
        if (request.path("flavorRef").asString("").equals("15")) {
            return Reply.fault(403, "forbidden", "Only volume-backed servers are allowed for flavors with zero disk.");
        }
        if (faults.isOverQuota()) {
            return Reply.fault(
                    403, "forbidden", "Quota exceeded for instances: Requested 1, but already used 10 of 10 instances");
        }
        createRequests.add(request);
        ObjectNode server = add(request.path("name").asString()).set("metadata", request.path("metadata"));
        faults.created(server.path("id").asString());
        if (faults.isOutOfCapacity()) {
            server.put("status", "ERROR")
                    .putObject("fault")
                    .put("code", 500)
                    .put("message", "No valid host was found. ");
        } else {
            guests.ifPresent(
                    hosts -> boot(hosts, server, request.path("user_data").asString("")));
        }
        Integer replacementStatus = lostResponses.poll();
        return replacementStatus == null
                ? Reply.of(202, "server", Map.of("id", server.path("id"), "links", List.of()))
                : new Reply(replacementStatus, "");
    }

    private static void boot(Guests hosts, ObjectNode server, String userData) {
        Guests.Addresses addresses =
                hosts.boot(server.path("name").asString(), Base64.getDecoder().decode(userData));
        ArrayNode network = server.put("guest", true).putObject("addresses").putArray("inner");
        network.addObject()
                .put("version", 4)
                .put("addr", addresses.privateAddress())
                .put("OS-EXT-IPS:type", "fixed");
        network.addObject()
                .put("version", 4)
                .put("addr", addresses.publicAddress())
                .put("OS-EXT-IPS:type", "floating");
    }

    private Reply handleServerRequest(String requestLine, JsonNode body) {
        String id = requestLine.replaceFirst(".* /servers/([^/]+).*", "$1");
        ObjectNode server = servers.get(id);
        if (server == null || (requestLine.startsWith("GET") && faults.omits(id))) {
            return Reply.fault(404, "itemNotFound", id + " could not be found.");
        }
        return switch (requestLine.replace(id, "*")) {
            case "GET /servers/*" -> {
                Reply reply = Reply.of(200, "server", server);
                // A start that is under way ends after it has been seen.
                if (server.remove(TASK) != null) {
                    server.put("status", "ACTIVE");
                }
                yield reply;
            }
            case "DELETE /servers/*" -> {
                servers.remove(id);
                if (server.has("guest")) {
                    guests.orElseThrow().remove(server.path("name").asString());
                }
                yield new Reply(204, "");
            }
            case "POST /servers/*/action" -> runAction(server, String.join("", body.propertyNames()));
            default -> Reply.fault(404, "itemNotFound", requestLine);
        };
    }

    private static Reply runAction(ObjectNode server, String action) {
        if (server.has(TASK)
                || !Set.of("os-start SHUTOFF", "resume SUSPENDED", "unpause PAUSED")
                        .contains(action + " " + server.path("status").asString())) {
            return Reply.fault(409, "conflictingRequest", "Cannot '" + action + "' the instance now");
        }
        server.put("status", "ACTIVE");
        return new Reply(202, "");
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
