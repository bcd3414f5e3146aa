package io.skep.drivers.digitalocean;

import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.JsonClient;
import io.skep.drivers.support.JsonClient.Channel;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A client for one DigitalOcean account, authenticated with the token from the environment. Thread-safe. */
record DigitalOceanClient(Map<String, String> environment, Channel channel) implements JsonClient {
    /** DigitalOcean allows 250. The rest is left for other users of the token. */
    static final int REQUESTS_PER_MINUTE = 240;

    private static final RetryPolicy VISIBILITY =
            RetryPolicy.ofAttempts(5, Duration.ofSeconds(1)).exponential();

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
        return channel.waiting().findOrCreate(VISIBILITY, find, create);
    }

    /** Returns a resource that reads may not show yet, or empty if it does not appear soon. */
    <T> Optional<T> awaitVisible(ApiCall<Optional<T>> find) throws RemoteException, InterruptedException {
        return channel.waiting().poll(VISIBILITY, find);
    }

    @Override
    public HttpResponse<byte[]> exchange(String method, String path, @Nullable Object body)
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
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json");
        return channel.send(request, method, path, body);
    }

    @Override
    public RemoteException rejection(String requestLine, int status, JsonNode content) {
        String apiMessage = content.path("message").asString("no reason given");
        return new ApiException(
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

    @Override
    public String firstPage(String path) {
        return JsonClient.page(path, PAGE_SIZE, 1);
    }

    @Override
    public Optional<String> nextPage(String path, String field, JsonNode page, int number) {
        return page.at("/links/pages/next").asString("").isEmpty()
                ? Optional.empty()
                : Optional.of(JsonClient.page(path, PAGE_SIZE, number + 1));
    }
}
