package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.core.store.ProcessIdentity;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The server's lock in Terraform's HTTP protocol, acquired for one write and released immediately. The lock never
 * expires, so this class cleans up after a request whose response was lost. Not thread-safe.
 */
final class HttpLock {

    /** The ID of a lock whose server does not describe it. */
    private static final String UNKNOWN = "unknown";

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private final HttpSettings settings;
    private final Map<String, String> headers;
    private final HttpTransport transport;

    /**
     * The lock that this object requested and whose release the server has not confirmed. The server may still hold it.
     */
    private Optional<ServerLock> unreleasedLock = Optional.empty();

    HttpLock(HttpSettings settings, Map<String, String> headers, HttpTransport transport) {
        this.settings = settings;
        this.headers = headers;
        this.transport = transport;
    }

    @FunctionalInterface
    interface LockedAction {
        boolean run(String id) throws IOException;
    }

    boolean isConfigured() {
        return settings.lockAddress().isPresent();
    }

    /** Runs the action under the lock. Throws {@link RemoteBackend.BusyException} if another process holds the lock. */
    boolean runLocked(LockedAction action) throws IOException {
        Optional<ServerLock> holder = acquire();
        if (holder.filter(ServerLock::isHolderDead).isPresent()) {
            release(holder.get());
            holder = acquire();
        }
        if (holder.isPresent()) {
            throw new RemoteBackend.BusyException(
                    "The server at " + settings.address() + " is locked: " + holder.get()
                            + ". skep holds this lock only during a write.",
                    NextStep.manual("Make sure that the other run has ended."),
                    NextStep.skep("force-unlock", holder.get().id()));
        }
        try (Closeable _ = this::releaseOwn) {
            return action.run(unreleasedLock.orElseThrow().id());
        }
    }

    /**
     * Releases the lock if a failed request left it behind. Acquires it first, so that a server that ignores lock IDs
     * does not release another process's lock.
     */
    void releaseLeftover() throws IOException {
        if (unreleasedLock.isPresent()) {
            holder();
        }
    }

    /**
     * Returns the lock that another process holds, if any. The protocol has no request for this, so the method tries to
     * acquire the lock and releases it at once if that succeeds.
     */
    Optional<ServerLock> holder() throws IOException {
        Optional<ServerLock> holder = acquire();
        if (holder.isEmpty()) {
            releaseOwn();
        }
        return holder;
    }

    /**
     * Releases a lock. A conflict counts as success, because it means that another process has acquired the lock since.
     */
    void release(ServerLock lock) throws IOException {
        HttpResponse<byte[]> response =
                transport.send(settings.unlockMethod(), address(), jsonHeaders(), toLockInfo(lock));
        if (response.statusCode() / 100 != 2 && !isConflict(response)) {
            throw failure(settings.unlockMethod(), response, address().toString());
        }
    }

    /** Acquires the lock and returns empty, or returns the lock of the process that holds it. */
    private Optional<ServerLock> acquire() throws IOException {
        boolean mayBeHeld = unreleasedLock.isPresent();
        ServerLock ownLock = unreleasedLock.orElseGet(
                () -> lockOfThisProcess(UUID.randomUUID().toString()));
        URI address = address();
        unreleasedLock = Optional.of(ownLock);
        HttpResponse<byte[]> response =
                transport.send(settings.lockMethod(), address, jsonHeaders(), toLockInfo(ownLock));
        if (response.statusCode() == 200) {
            return Optional.empty();
        } else if (!isConflict(response)) {
            throw failure(settings.lockMethod(), response, address.toString());
        }
        ServerLock holder = parseLockInfo(response.body());
        if (mayBeHeld && holder.id().equals(ownLock.id())) {
            return Optional.empty();
        } else if (mayBeHeld && holder.id().equals(UNKNOWN)) {
            // The server does not identify the holder, which may be this process.
            releaseOwn();
            return acquire();
        }
        unreleasedLock = Optional.empty();
        return Optional.of(holder);
    }

    private void releaseOwn() throws IOException {
        release(unreleasedLock.orElseThrow());
        unreleasedLock = Optional.empty();
    }

    private URI address() {
        return settings.lockAddress()
                .orElseThrow(
                        () -> new UserError(
                                "The server at " + settings.address()
                                        + " sends no entity tags and lock_address is not set, so two"
                                        + " processes could change the state at the same time. Set lock_address, or use another server."));
    }

    /** Returns whether the server refused a request because its lock is held. */
    static boolean isConflict(HttpResponse<byte[]> response) {
        return response.statusCode() == 423 || response.statusCode() == 409;
    }

    /** Appends the lock ID to an address, as the protocol requires for writes under a lock. */
    static URI withLockId(URI address, String id) {
        String text = address.toString();
        return URI.create(text + (text.contains("?") ? "&" : "?") + "ID=" + id);
    }

    static IOException failure(String method, HttpResponse<byte[]> response, String location) {
        String message = method + " returned HTTP " + response.statusCode();
        if (HttpTransport.isTransient(response.statusCode()) || response.statusCode() == 423) {
            return RemoteBackend.transientFailure(message, response.headers().firstValue("retry-after"), Instant.now());
        }
        if (response.statusCode() == 501) {
            throw new UserError("The server at " + location + " does not implement this request: " + message
                    + ". Check the address and the methods in the http block.");
        }
        throw new UserError("The server at " + location + " rejected the request: " + message
                + ". Check the address and the credentials (SKEP_HTTP_TOKEN, or SKEP_HTTP_USERNAME and"
                + " SKEP_HTTP_PASSWORD)." + (response.statusCode() == 401 ? " A token may have expired." : ""));
    }

    private Map<String, String> jsonHeaders() {
        Map<String, String> requestHeaders = new TreeMap<>(headers);
        requestHeaders.put("content-type", "application/json");
        return requestHeaders;
    }

    /** Describes a lock that this process takes now. */
    private static ServerLock lockOfThisProcess(String id) {
        return new ServerLock(
                id,
                "write",
                System.getProperty("user.name", "?"),
                Instant.now().toString(),
                Optional.of(ProcessIdentity.current()));
    }

    /**
     * Returns the body of a lock or unlock request, with skep's process in the field {@code Info}. As in Terraform, the
     * body is empty if the lock's ID is unknown.
     */
    static byte[] toLockInfo(ServerLock lock) {
        if (lock.id().equals(UNKNOWN)) {
            return new byte[0];
        }
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        info.put("ID", lock.id()).put("Operation", lock.operation());
        info.put(
                        "Info",
                        lock.process()
                                .map(process -> toJson(process, lock.id()))
                                .orElse(""))
                .put("Who", lock.user());
        info.put("Version", "skep").put("Created", Instant.now().toString()).put("Path", "");
        return info.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Parses the response body of a rejected lock request. */
    private static ServerLock parseLockInfo(byte[] body) {
        JsonNode info = parseOrEmpty(new String(body, StandardCharsets.UTF_8));
        String id = fieldOrUnknown(info, "ID");
        JsonNode process = parseOrEmpty(fieldOrUnknown(info, "Info"));
        // GitLab stores only the ID, the user and the time. It fills the other fields from the rejected request.
        boolean echoed = !process.path("lock").asString(id).equals(id);
        return new ServerLock(
                id,
                fieldOrUnknown(info, "Operation"),
                fieldOrUnknown(info, "Who"),
                fieldOrUnknown(info, "Created"),
                echoed ? Optional.empty() : parseProcess(process));
    }

    private static String toJson(ProcessIdentity process, String lockId) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("lock", lockId)
                .put("host", process.machineName())
                .put("machine", process.machineId())
                .put("boot", process.bootId())
                .put("pid_namespace", process.pidNamespace())
                .put("pid", process.pid())
                .put("started", process.startTimeMillis())
                .toString();
    }

    private static Optional<ProcessIdentity> parseProcess(JsonNode info) {
        if (!info.path("machine").isString() || !info.path("pid").isIntegralNumber()) {
            return Optional.empty();
        }
        return Optional.of(new ProcessIdentity(
                fieldOrUnknown(info, "host"),
                fieldOrUnknown(info, "machine"),
                info.path("boot").asString(""),
                info.path("pid_namespace").asString(""),
                info.path("pid").asLong(0),
                info.path("started").asLong(0)));
    }

    private static String fieldOrUnknown(JsonNode info, String name) {
        String text = info.path(name).asString("");
        return text.isEmpty() ? UNKNOWN : text;
    }

    private static JsonNode parseOrEmpty(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            // The protocol does not oblige a server to describe the lock.
            return JsonNodeFactory.instance.objectNode();
        }
    }
}
