package io.skep.drivers.support;

import io.skep.drivers.Site;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of a cloud's JSON API. Each cloud supplies its URLs, credentials, errors and paging. Thread-safe. */
public interface JsonClient {
    /**
     * Sends the requests of one account within its rate limit.
     *
     * @param cloud the cloud's name at the start of a sentence
     * @param progress receives a message before each noticeable wait
     */
    record Channel(
            String cloud, HttpTransport transport, RequestBudget budget, Waiting waiting, Consumer<String> progress) {
        /** Returns a channel with the same rate limit. */
        public Channel reportingTo(Site site) {
            return new Channel(cloud, transport, budget, waiting, site::progress);
        }

        /** Completes and sends a request. The target names it in messages. */
        public HttpResponse<byte[]> send(
                HttpRequest.Builder request, String method, String target, @Nullable Object body)
                throws RemoteException, InterruptedException {
            request.timeout(Duration.ofSeconds(60))
                    .method(
                            method,
                            body == null
                                    ? BodyPublishers.noBody()
                                    : BodyPublishers.ofByteArray(
                                            JsonMapper.shared().writeValueAsBytes(body)));
            try {
                return budget.send(transport, request.build(), progress);
            } catch (IOException e) {

                throw new RemoteException(
                        cloud + " did not respond to " + requestLine(method, target) + ": " + FailureMessage.of(e),
                        true);
            }
        }
    }

    Channel channel();

    /** Sends a request with the cloud's credentials. */
    HttpResponse<byte[]> exchange(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException;

    /** Translates an error response. */
    RemoteException rejection(String requestLine, int status, JsonNode body);

    /** Returns the path of the page that follows the one with the given number, or empty after the last. */
    Optional<String> nextPage(String path, String field, JsonNode page, int number);

    default String firstPage(String path) {
        return path;
    }

    /** Returns whether the cloud's errors may be other than JSON. Elsewhere, such a response must not count as "not found". */
    default boolean hasPlainErrors() {
        return false;
    }

    default boolean isNotFound(ApiException error) {
        return error.status() == 404;
    }

    default JsonNode get(String path) throws RemoteException, InterruptedException {
        return send("GET", path, null);
    }

    default JsonNode post(String path, Object body) throws RemoteException, InterruptedException {
        return send("POST", path, body);
    }

    default void put(String path, Object body) throws RemoteException, InterruptedException {
        send("PUT", path, body);
    }

    /** Returns the response for a path, or empty if there is no such resource. */
    default Optional<JsonNode> find(String path) throws RemoteException, InterruptedException {
        return sendUnlessGone("GET", path);
    }

    /** Deletes a resource. Returns the response, or empty if the resource was already gone. */
    default Optional<JsonNode> delete(String path) throws RemoteException, InterruptedException {
        return sendUnlessGone("DELETE", path);
    }

    /** Returns the items from all pages of a list. */
    default List<JsonNode> list(String path, String field) throws RemoteException, InterruptedException {
        List<JsonNode> items = new ArrayList<>();
        Optional<String> next = Optional.of(firstPage(path));
        for (int number = 1; next.isPresent(); number++) {
            JsonNode page = get(next.get());
            if (!page.path(field).isArray()) {
                throw new RemoteException(
                        channel().cloud() + "'s response to " + path + " has no " + field
                                + " list. Check the URL of its API",
                        false);
            }
            page.path(field).forEach(items::add);
            next = nextPage(path, field, page, number);
        }
        return items;
    }

    /** Returns the body of a successful response, and throws for any other. */
    default JsonNode parse(HttpResponse<byte[]> response, String requestLine) throws RemoteException {
        int status = response.statusCode();
        JsonNode content = JsonMapper.shared().createObjectNode();
        try {
            content =
                    response.body().length == 0 ? content : JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            if (status < 300 || !hasPlainErrors()) {
                throw new ApiException(
                        502,
                        "",
                        "The response from " + response.uri().getHost() + " to " + requestLine
                                + " is not JSON, so it did not come from the cloud's API");
            }
        }
        if (status >= 300) {
            throw rejection(requestLine, status, content);
        }
        return content;
    }

    /** Returns the path of a numbered page. */
    static String page(String path, int size, int number) {
        return path + (path.contains("?") ? "&" : "?") + "per_page=" + size + "&page=" + number;
    }

    private JsonNode send(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        return parse(exchange(method, path, body), requestLine(method, path));
    }

    private Optional<JsonNode> sendUnlessGone(String method, String path) throws RemoteException, InterruptedException {
        return ApiException.tolerate(this::isNotFound, () -> send(method, path, null));
    }

    private static String requestLine(String method, String path) {
        return method + " " + path.replaceAll("\\?.*", "");
    }
}
