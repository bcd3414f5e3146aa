package io.skep.drivers.digitalocean;

import io.skep.drivers.support.IdempotentCreate;
import io.skep.drivers.support.IdempotentCreate.ApiCall;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for one DigitalOcean account, authenticated with the token from the environment. Thread-safe. */
record DigitalOceanClient(
        Map<String, String> environment,
        HttpTransport transport,
        DigitalOceanPacing pacing,
        Consumer<String> progress) {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    private static final int PAGE_SIZE = 200;

    Optional<String> token() {
        return Optional.ofNullable(environment.get(tokenVariable()))
                .map(String::strip)
                .filter(token -> !token.isEmpty());
    }

    /** An empty DIGITALOCEAN_TOKEN does not fall back to the other variable, which may belong to another account. */
    private String tokenVariable() {
        return !environment.containsKey("DIGITALOCEAN_TOKEN") && environment.containsKey("DIGITALOCEAN_ACCESS_TOKEN")
                ? "DIGITALOCEAN_ACCESS_TOKEN"
                : "DIGITALOCEAN_TOKEN";
    }

    /**
     * Returns the resource that {@code find} returns, or else creates it. The API has no idempotency tokens, so after a
     * lost response this waits for the resource to appear before it lets the caller try again.
     */
    <T> T findOrCreate(ApiCall<Optional<T>> find, ApiCall<T> create) throws RemoteException, InterruptedException {
        return IdempotentCreate.findOrCreate(find, () -> {
            try {
                return create.call();
            } catch (RemoteException e) {
                if (!e.open() || (e instanceof DigitalOceanApiException rejected && rejected.status() == 429)) {
                    throw e;
                }
                return awaitVisible(find).orElseThrow(() -> e);
            }
        });
    }

    /** Returns a resource that reads may not show yet, or empty if it does not appear soon. */
    <T> Optional<T> awaitVisible(ApiCall<Optional<T>> find) throws RemoteException, InterruptedException {
        Backoff backoff = pacing.forVisibility();
        Optional<T> found = find.call();
        while (found.isEmpty() && backoff.awaitNext()) {
            found = find.call();
        }
        return found;
    }

    JsonNode get(String path) throws RemoteException, InterruptedException {
        return send("GET", path, null);
    }

    JsonNode post(String path, Object body) throws RemoteException, InterruptedException {
        return send("POST", path, body);
    }

    JsonNode put(String path, Object body) throws RemoteException, InterruptedException {
        return send("PUT", path, body);
    }

    /** Deletes a resource. Succeeds if it is already gone. */
    void delete(String path) throws RemoteException, InterruptedException {
        try {
            send("DELETE", path, null);
        } catch (DigitalOceanApiException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    /** Returns the resource at a path, or empty if the API responds with 404. */
    Optional<JsonNode> find(String path) throws RemoteException, InterruptedException {
        try {
            return Optional.of(get(path));
        } catch (DigitalOceanApiException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the items from all pages of a list. */
    List<JsonNode> list(String path, String field) throws RemoteException, InterruptedException {
        List<JsonNode> items = new ArrayList<>();
        for (int page = 1; ; page++) {
            JsonNode response =
                    get(path + (path.contains("?") ? "&" : "?") + "per_page=" + PAGE_SIZE + "&page=" + page);
            if (!response.path(field).isArray()) {
                throw new RemoteException("DigitalOcean's response to " + path + " has no " + field + " list", false);
            }
            response.path(field).forEach(items::add);
            if (response.path("links").path("pages").path("next").asString("").isEmpty()) {
                return items;
            }
        }
    }

    private JsonNode send(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        String token = token().orElseThrow(() -> new UserError(
                "The digitalocean driver requires DIGITALOCEAN_TOKEN, which is not set. Create a token under API"
                        + " in the control panel, then run `export DIGITALOCEAN_TOKEN=...`."));
        if (!token.matches("\\p{Graph}+")) {
            // The JDK's error for an invalid header would quote the token.
            throw new UserError(
                    tokenVariable() + " contains a character that no token has. Set it to the token alone.");
        }
        String url = environment.getOrDefault("DIGITALOCEAN_API_URL", "https://api.digitalocean.com");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/v2" + path))
                .timeout(REQUEST_TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(body)));
        String requestLine = method + " " + path.replaceAll("\\?.*", "");
        HttpResponse<byte[]> response;
        try {
            response = pacing.budget().send(transport, request.build(), progress);
        } catch (IOException e) {
            throw new RemoteException("DigitalOcean did not respond to " + requestLine + ": " + e.getMessage(), true);
        }
        return parseResponse(response, requestLine);
    }

    private JsonNode parseResponse(HttpResponse<byte[]> response, String requestLine) throws DigitalOceanApiException {
        JsonNode content;
        try {
            content = response.body().length == 0
                    ? JsonMapper.shared().createObjectNode()
                    : JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            throw new DigitalOceanApiException(
                    Math.max(response.statusCode(), 500),
                    "",
                    "The response to " + requestLine + " is not JSON, so it did not come from the DigitalOcean API");
        }
        int status = response.statusCode();
        if (status < 300) {
            return content;
        }
        String apiMessage = content.path("message").asString("no reason given");
        throw new DigitalOceanApiException(
                status,
                apiMessage,
                switch (status) {
                    case 401 ->
                        "DigitalOcean rejected " + tokenVariable() + ": " + apiMessage
                                + ". If the token has expired, create a new one under API in the control panel";
                    case 403 -> "The DigitalOcean token does not allow " + requestLine + ": " + apiMessage;
                    case 429 ->
                        "DigitalOcean is rate limiting this account: " + apiMessage + ". Run the command again later";
                    default -> "DigitalOcean rejected " + requestLine + " (HTTP " + status + "): " + apiMessage;
                });
    }
}
