package io.skep.swarm.engineapi;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A read-only Engine API client for one host. Its public methods send only GET requests. The API version is negotiated
 * on the first request and cached. Thread-safe.
 *
 * <p>Methods throw {@link EngineError} if the engine rejects a request, and {@link RemoteException} if no usable
 * response arrives.
 */
public class EngineReader {

    private static final ApiPath INFO = ApiPath.to("/info");
    static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_DOCUMENT_BYTES = 64 * 1024 * 1024;

    private final String host;
    private final ApiExchange exchange;
    /** The newest API version that the engine supports; null until the first response. */
    private volatile @Nullable ApiVersion engineVersion;

    /** Creates a client. The name {@code host} is used in messages. */
    public EngineReader(String host, ReadOnlyConnection connection) {
        this.host = host;
        this.exchange = new ApiExchange(host, connection);
    }

    /** Creates a client that reuses the API version that another client negotiated with the same engine. */
    EngineReader(String host, ReadOnlyConnection connection, EngineReader reader) {
        this(host, connection);
        this.engineVersion = reader.engineVersion;
    }

    /** Creates a client that shares another's connection and negotiated API version. */
    EngineReader(EngineReader reader) {
        this.host = reader.host;
        this.exchange = reader.exchange;
        this.engineVersion = reader.engineVersion;
    }

    /** Returns the host's name, for use in messages. */
    public String host() {
        return host;
    }

    /**
     * Returns the engine's {@code /info}. If this is the first request, it is sent without a version and the version is
     * taken from the response headers, which saves a ping.
     */
    public EngineInfo info() throws RemoteException, InterruptedException {
        if (engineVersion != null) {
            return new EngineInfo(getObject(INFO));
        }
        ApiRequest request = new ApiRequest("GET", INFO.toString(), "");
        JsonNode response = exchange.send(request, READ_TIMEOUT, (head, body) -> {
            checkStatus(request, head, body);
            engineVersion = selectVersion(head);
            return readDocument(request, body);
        });
        return new EngineInfo(requireObject(request, response));
    }

    ReadOnlyConnection connection() {
        return exchange.connection();
    }

    /** Takes the API version from an earlier response of the same engine. */
    void assumeVersion(ApiVersion version) {
        engineVersion = version;
    }

    /** Returns the swarm, with its join tokens. Only a manager answers this and the requests for nodes. */
    public SwarmView swarm() throws RemoteException, InterruptedException {
        return new SwarmView(getObject(ApiPath.to("/swarm")));
    }

    /** Returns the swarm's unlock key, or an empty string if it is not autolocked. */
    public String unlockKey() throws RemoteException, InterruptedException {
        return getObject(ApiPath.to("/swarm/unlockkey")).path("UnlockKey").asString("");
    }

    public List<NodeView> nodes() throws RemoteException, InterruptedException {
        return list(ApiPath.to("/nodes")).stream().map(NodeView::new).toList();
    }

    /** Lists only the managers, which is much less to send in a swarm of thousands of nodes. */
    public List<NodeView> managerNodes() throws RemoteException, InterruptedException {
        return list(ApiPath.to("/nodes").withFilters(Map.of("role", List.of("manager")))).stream()
                .map(NodeView::new)
                .toList();
    }

    public NodeView node(String id) throws RemoteException, InterruptedException {
        return new NodeView(getObject(ApiPath.to("/nodes", id)));
    }

    public Optional<NodeView> findNode(String id) throws RemoteException, InterruptedException {
        return find(ApiPath.to("/nodes", id)).map(NodeView::new);
    }

    /** Lists the secrets that have all these labels, each given as {@code key} or {@code key=value}. */
    public List<ObjectNode> secrets(String... labels) throws RemoteException, InterruptedException {
        return list(labeled(ApiPath.to("/secrets"), labels));
    }

    /** Lists configs like {@link #secrets}. The list includes their data. */
    public List<ObjectNode> configs(String... labels) throws RemoteException, InterruptedException {
        return list(labeled(ApiPath.to("/configs"), labels));
    }

    private static ApiPath labeled(ApiPath all, String... labels) {
        return labels.length == 0 ? all : all.withFilters(Map.of("label", List.of(labels)));
    }

    /** Lists the running containers, or with {@code all} the stopped ones too. */
    public List<ListedContainer> containers(boolean all) throws RemoteException, InterruptedException {
        ApiPath path = ApiPath.to("/containers/json");
        return list(all ? path.with("all", "true") : path).stream()
                .map(ListedContainer::new)
                .toList();
    }

    public boolean isRunning(String containerId) throws RemoteException, InterruptedException {
        return find(ApiPath.to("/containers", containerId, "json"))
                .filter(container -> container.at("/State/Running").asBoolean(false))
                .isPresent();
    }

    /** Returns the exit code of a command in a container, or empty while it runs. */
    public Optional<Integer> exitCode(String execId) throws RemoteException, InterruptedException {
        ObjectNode exec = getObject(ApiPath.to("/exec", execId, "json"));
        return exec.path("Running").asBoolean(false)
                ? Optional.empty()
                : Optional.of(exec.path("ExitCode").asInt(0));
    }

    /** Returns whether a request for this path would be answered without asking the engine. */
    public boolean knows(ApiPath path) {
        return false;
    }

    /** Returns the document at a path. */
    public JsonNode get(ApiPath path) throws RemoteException, InterruptedException {
        return call("GET", path, "", READ_TIMEOUT);
    }

    /** Returns the document at a path, and sends credentials for the engine to use when it queries a registry. */
    public JsonNode get(ApiPath path, RegistryAuth auth) throws RemoteException, InterruptedException {
        return call("GET", path, "", auth, READ_TIMEOUT);
    }

    /** Returns the JSON object at a path. */
    public ObjectNode getObject(ApiPath path) throws RemoteException, InterruptedException {
        return requireObject(new ApiRequest("GET", path.toString(), ""), get(path));
    }

    ObjectNode requireObject(ApiRequest request, JsonNode response) throws RemoteException {
        if (response instanceof ObjectNode object) {
            return object;
        }
        throw new RemoteException(
                host + ": the engine's response to " + request + " is not a JSON object", /* retryable= */ false);
    }

    /** Returns the JSON object at a path, or empty if the engine responds with 404. */
    public Optional<ObjectNode> find(ApiPath path) throws RemoteException, InterruptedException {
        try {
            return Optional.of(getObject(path));
        } catch (EngineError error) {
            if (error.status() == 404) {
                return Optional.empty();
            }
            throw error;
        }
    }

    /** Returns the JSON objects in the array at a path. */
    public List<ObjectNode> list(ApiPath path) throws RemoteException, InterruptedException {
        List<ObjectNode> objects = new ArrayList<>();
        for (JsonNode item : get(path)) {
            if (item instanceof ObjectNode object) {
                objects.add(object);
            }
        }
        return objects;
    }

    /** Writes a response of any size, such as a saved image, to a stream. */
    public void download(ApiPath path, Duration timeout, OutputStream out)
            throws RemoteException, InterruptedException {
        download(path, timeout, (BodyReader<Long>) body -> body.transferTo(out));
    }

    /** Reads as much of a response as it needs. */
    @FunctionalInterface
    public interface BodyReader<T> {
        T read(InputStream body) throws IOException;
    }

    /** Passes the response at a path to a reader, and drops the part that it leaves unread. */
    public <T> T download(ApiPath path, Duration timeout, BodyReader<T> reader)
            throws RemoteException, InterruptedException {
        ApiRequest request = new ApiRequest("GET", withVersionPrefix(path), "");
        return exchange.stream(request, timeout, (head, body) -> {
            checkStatus(request, head, body);
            return reader.read(body);
        });
    }

    /**
     * Reads a stream with one JSON document per line, such as {@code /events}, until {@code handler} returns false or
     * the stream ends. Reaching the timeout is an error.
     */
    void follow(ApiRequest request, Duration timeout, Predicate<JsonNode> handler)
            throws RemoteException, InterruptedException {
        exchange.stream(request, timeout, (head, body) -> {
            checkStatus(request, head, body);
            BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank() && !handler.test(EngineJson.parse(line))) {
                    return true;
                }
            }
            return true;
        });
    }

    /**
     * Streams the output at a path, such as {@code /services/web/logs}, until the stream ends. Reaching the timeout is
     * an error.
     *
     * @param tty whether the output comes from a TTY and therefore has no frames
     */
    public void streamOutput(ApiPath path, boolean tty, Duration timeout, MultiplexedStream.FrameListener listener)
            throws RemoteException, InterruptedException {
        streamOutput(new ApiRequest("GET", withVersionPrefix(path), ""), tty, timeout, listener);
    }

    void streamOutput(ApiRequest request, boolean tty, Duration timeout, MultiplexedStream.FrameListener listener)
            throws RemoteException, InterruptedException {
        exchange.stream(request, timeout, (head, body) -> {
            checkStatus(request, head, body);
            if (tty) {
                MultiplexedStream.readTerminal(body, listener);
            } else {
                MultiplexedStream.read(body, listener);
            }
            return true;
        });
    }

    JsonNode call(String method, ApiPath path, String body, Duration timeout)
            throws RemoteException, InterruptedException {
        return call(method, path, body, RegistryAuth.NONE, timeout);
    }

    JsonNode call(String method, ApiPath path, String body, RegistryAuth auth, Duration timeout)
            throws RemoteException, InterruptedException {
        return call(new ApiRequest(method, withVersionPrefix(path), body, auth), timeout);
    }

    JsonNode call(ApiRequest request, Duration timeout) throws RemoteException, InterruptedException {
        return exchange.send(request, timeout, (head, response) -> {
            checkStatus(request, head, response);
            return readDocument(request, response);
        });
    }

    String withVersionPrefix(ApiPath path) throws RemoteException, InterruptedException {
        return "/v" + version() + path;
    }

    /** Returns the API version used with this engine, negotiating it if necessary. */
    public ApiVersion version() throws RemoteException, InterruptedException {
        return newestVersion().negotiated();
    }

    /** Returns the newest API version of the engine, which skep may not know. */
    ApiVersion newestVersion() throws RemoteException, InterruptedException {
        ApiVersion current = engineVersion;
        if (current == null) {
            current = negotiate();
            engineVersion = current;
        }
        return current;
    }

    private ApiVersion negotiate() throws RemoteException, InterruptedException {
        ApiRequest ping = new ApiRequest("GET", "/_ping", "");
        return exchange.send(ping, READ_TIMEOUT, (head, body) -> {
            checkStatus(ping, head, body);
            return selectVersion(head);
        });
    }

    private ApiVersion selectVersion(HttpResponse head) throws RemoteException {
        Header header = head.getFirstHeader("Api-Version");
        ApiVersion version = ApiVersion.parse(header == null ? "1.24" : header.getValue());
        if (version.compareTo(ApiVersion.OLDEST) < 0) {
            throw new RemoteException(
                    host + ": the engine supports API " + version + ", but skep requires at least " + ApiVersion.OLDEST
                            + " (Docker Engine 19.03). Set a newer engine version",
                    /* retryable= */ false);
        }
        return version;
    }

    private void checkStatus(ApiRequest request, HttpResponse head, InputStream body)
            throws IOException, RemoteException {
        int status = head.getCode();
        if (status >= 400) {
            throw new EngineError(host, request.toString(), status, errorMessage(readBody(body)));
        }
    }

    private JsonNode readDocument(ApiRequest request, InputStream body) throws IOException, RemoteException {
        try {
            return EngineJson.parse(readBody(body));
        } catch (IllegalArgumentException e) {
            throw new RemoteException(
                    host + ": the engine's response to " + request + " is not JSON", /* retryable= */ false, e);
        }
    }

    private static String errorMessage(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        try {
            return EngineJson.parse(text).path("message").asString(text);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    private static byte[] readBody(InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(MAX_DOCUMENT_BYTES + 1);
        if (bytes.length > MAX_DOCUMENT_BYTES) {
            throw new IOException("the response is longer than " + MAX_DOCUMENT_BYTES + " bytes");
        }
        return bytes;
    }
}
