package io.skep.drivers.hetzner;

import io.skep.drivers.Site;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.JsonClient;
import io.skep.drivers.support.JsonClient.Channel;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for one Hetzner Cloud project. Thread-safe. */
record HetznerClient(Map<String, String> environment, Channel channel) implements JsonClient {
    private static final int PAGE_SIZE = 50;

    /** Ten hosts that wait at this interval use the one request a second that a project regains. */
    private static final RetryPolicy POLLING = RetryPolicy.ofAttempts(90, Duration.ofSeconds(10));

    private static final Set<String> TRANSIENT = Set.of("conflict", "locked", "resource_in_use");

    HetznerClient reportingTo(Site site) {
        return new HetznerClient(environment, channel.reportingTo(site));
    }

    /** Returns all pages of a collection. The filter is an encoded query, or empty. */
    List<JsonNode> all(String collection, String filter) throws RemoteException, InterruptedException {
        return list("/" + collection + (filter.isEmpty() ? "" : "?" + filter), collection);
    }

    @Override
    public String firstPage(String path) {
        return JsonClient.page(path, PAGE_SIZE, 1);
    }

    @Override
    public Optional<String> nextPage(String path, String field, JsonNode page, int number) {
        int next = page.at("/meta/pagination/next_page").asInt(0);
        return next > 0 ? Optional.of(JsonClient.page(path, PAGE_SIZE, next)) : Optional.empty();
    }

    @Override
    public boolean isNotFound(ApiException error) {
        return error.reason().equals("not_found");
    }

    /** Deletes an object and waits until it is gone. A firewall stays in use for a while after its server is deleted. */
    void delete(String collection, JsonNode object) throws RemoteException, InterruptedException {
        String path = collection + "/" + object.path("id").asLong();
        Backoff backoff = channel.waiting().start(POLLING);
        Optional<JsonNode> response;
        while (true) {
            try {
                response = delete("/" + path);
                break;
            } catch (ApiException e) {
                if (!TRANSIENT.contains(e.reason())) {
                    throw e;
                }
                if (!backoff.awaitNext()) {
                    throw timedOut(path + " to be released", e.reason());
                }
            }
        }
        awaitActions(response.orElseGet(JsonMapper.shared()::createObjectNode));
    }

    /** Waits for the actions that a response started, and throws the error of the first that fails. */
    void awaitActions(JsonNode response) throws RemoteException, InterruptedException {
        List<JsonNode> actions = new ArrayList<>();
        if (response.hasNonNull("action")) {
            actions.add(response.path("action"));
        }
        response.path("actions").forEach(actions::add);
        response.path("next_actions").forEach(actions::add);
        for (JsonNode action : actions) {
            String command = action.path("command").asString("");
            JsonNode ended = poll(
                    "the action " + command,
                    () -> find("/actions/" + action.path("id").asLong()).map(reply -> reply.path("action")),
                    now -> !now.path("status").asString("").equals("running"));
            if (ended.path("status").asString("").equals("error")) {
                throw new ApiException(
                        200,
                        ended.at("/error/code").asString(""),
                        "Hetzner's action " + command + " failed: "
                                + ended.at("/error/message").asString(""),
                        false);
            }
        }
    }

    /** Reads an object until it exists and meets a condition. */
    JsonNode poll(String what, ApiCall<Optional<JsonNode>> find, Predicate<JsonNode> awaited)
            throws RemoteException, InterruptedException {
        JsonNode last = channel.waiting()
                .last(POLLING, find, found -> found.filter(awaited).isPresent())
                .orElseThrow(() -> timedOut(what, "not listed"));
        if (!awaited.test(last)) {
            throw timedOut(
                    what,
                    last.path("status").asString("") + (last.path("locked").asBoolean(false) ? ", locked" : ""));
        }
        return last;
    }

    private static RemoteException timedOut(String what, String lastSeen) {
        return RemoteException.outcomeUnknown("Timed out waiting for " + what + " at Hetzner (" + lastSeen
                + "). Run the command again to continue waiting");
    }

    boolean hasToken() {
        return !environment.getOrDefault("HCLOUD_TOKEN", "").isBlank();
    }

    @Override
    public HttpResponse<byte[]> exchange(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        String token = environment.getOrDefault("HCLOUD_TOKEN", "").strip();
        if (!token.matches("[!-~]+")) {
            throw new UserError(
                    "The hetzner driver requires HCLOUD_TOKEN, which is " + (hasToken() ? "malformed" : "not set")
                            + ". Create a Read & Write token under Security in the Hetzner Console, then run `export HCLOUD_TOKEN=...`.");
        }
        String endpoint = environment.getOrDefault("HCLOUD_ENDPOINT", "https://api.hetzner.cloud/v1");
        HttpRequest.Builder request;
        try {
            request = HttpRequest.newBuilder(URI.create(endpoint.replaceAll("/+$", "") + path));
        } catch (IllegalArgumentException e) {
            throw new UserError("HCLOUD_ENDPOINT is not an HTTP URL. Correct it, or run `unset HCLOUD_ENDPOINT`.", e);
        }
        request.header("Authorization", "Bearer " + token).header("Content-Type", "application/json");
        return channel.send(request, method, path, body);
    }

    @Override
    public RemoteException rejection(String requestLine, int status, JsonNode content) {
        String code = content.at("/error/code").asString("HTTP " + status);
        String reason = content.at("/error/message").asString("no reason given") + " (" + code + ")"
                + content.at("/error/details/fields")
                        .valueStream()
                        .map(field -> "; " + field.path("name").asString("") + ": " + field.path("messages"))
                        .collect(Collectors.joining());
        if (status == 401 || code.equals("token_readonly")) {
            throw new UserError("Hetzner rejected HCLOUD_TOKEN: " + reason
                    + ". Create a Read & Write token under Security in the Hetzner Console.");
        }
        return new ApiException(
                status,
                code,
                "Hetzner rejected " + requestLine + ": " + reason
                        + (status == 429 ? ". Other clients may be using up the project's rate limit" : ""),
                HttpTransport.isTransient(status) || TRANSIENT.contains(code));
    }

    /**
     * A response with status 429 that asks for a useful wait. Hetzner's {@code RateLimit-Reset} tells when the whole limit
     * is available again, which is an hour later, although a project regains one request every second.
     */
    record Throttled(HttpResponse<byte[]> original) implements HttpResponse<byte[]> {
        private static final HttpHeaders WAIT = HttpHeaders.of(Map.of("Retry-After", List.of("30")), (_, _) -> true);

        static HttpTransport wrap(HttpTransport transport) {
            return request -> {
                HttpResponse<byte[]> response = transport.send(request);
                return response.statusCode() == 429 ? new Throttled(response) : response;
            };
        }

        @Override
        public HttpHeaders headers() {
            return original.headers().firstValue("Retry-After").isPresent() ? original.headers() : WAIT;
        }

        @Override
        public int statusCode() {
            return original.statusCode();
        }

        @Override
        public HttpRequest request() {
            return original.request();
        }

        @Override
        public Optional<HttpResponse<byte[]>> previousResponse() {
            return original.previousResponse();
        }

        @Override
        public byte[] body() {
            return original.body();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return original.sslSession();
        }

        @Override
        public URI uri() {
            return original.uri();
        }

        @Override
        public HttpClient.Version version() {
            return original.version();
        }
    }
}
