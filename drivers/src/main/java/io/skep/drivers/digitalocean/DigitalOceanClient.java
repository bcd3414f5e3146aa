package io.skep.drivers.digitalocean;

import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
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
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for one DigitalOcean account, authenticated with the token from the environment. Thread-safe. */
record DigitalOceanClient(Map<String, String> environment, HttpTransport transport) {

    private static final Duration LONGEST = Duration.ofSeconds(60);
    private static final int PAGE = 200;

    Optional<String> token() {
        return Optional.ofNullable(environment.get("DIGITALOCEAN_TOKEN"))
                .or(() -> Optional.ofNullable(environment.get("DIGITALOCEAN_ACCESS_TOKEN")))
                .filter(token -> !token.isBlank());
    }

    JsonNode get(String path) throws RemoteException, InterruptedException {
        return ask("GET", path, null);
    }

    JsonNode post(String path, Object body) throws RemoteException, InterruptedException {
        return ask("POST", path, body);
    }

    JsonNode put(String path, Object body) throws RemoteException, InterruptedException {
        return ask("PUT", path, body);
    }

    /** Deletes a resource. Succeeds if it is already gone. */
    void delete(String path) throws RemoteException, InterruptedException {
        try {
            ask("DELETE", path, null);
        } catch (DigitalOceanApiException refused) {
            if (refused.status() != 404) {
                throw refused;
            }
        }
    }

    /** Returns the resource at a path, or empty if the API responds with 404. */
    Optional<JsonNode> find(String path) throws RemoteException, InterruptedException {
        try {
            return Optional.of(get(path));
        } catch (DigitalOceanApiException refused) {
            if (refused.status() == 404) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /** Returns the items from all pages of a list. */
    List<JsonNode> list(String path, String name) throws RemoteException, InterruptedException {
        List<JsonNode> all = new ArrayList<>();
        for (int page = 1; ; page++) {
            JsonNode answer = get(path + (path.contains("?") ? "&" : "?") + "per_page=" + PAGE + "&page=" + page);
            if (!answer.path(name).isArray()) {
                throw new RemoteException("DigitalOcean's response to " + path + " has no " + name + " list", false);
            }
            answer.path(name).forEach(all::add);
            if (answer.path("links").path("pages").path("next").asString("").isEmpty()) {
                return all;
            }
        }
    }

    private JsonNode ask(String method, String path, @Nullable Object body)
            throws RemoteException, InterruptedException {
        String token = token().orElseThrow(
                        () -> new UserError(
                                "The digitalocean driver requires DIGITALOCEAN_TOKEN, which is not set. Create a token under API" + " in the control panel, then run `export DIGITALOCEAN_TOKEN=...`."));
        String url = environment.getOrDefault("DIGITALOCEAN_API_URL", "https://api.digitalocean.com");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/v2" + path))
                .timeout(LONGEST)
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(body)));
        String asked = method + " " + path.replaceAll("\\?.*", "");
        HttpResponse<byte[]> answer;
        try {
            answer = transport.send(request.build());
        } catch (IOException lost) {
            throw new RemoteException("DigitalOcean did not respond to " + asked + ": " + lost.getMessage(), true);
        }
        return content(answer, asked);
    }

    private static JsonNode content(HttpResponse<byte[]> answer, String asked) throws DigitalOceanApiException {
        JsonNode content;
        try {
            content = answer.body().length == 0
                    ? JsonMapper.shared().createObjectNode()
                    : JsonMapper.shared().readTree(answer.body());
        } catch (JacksonException notJson) {
            throw new DigitalOceanApiException(
                    Math.max(answer.statusCode(), 500), "", "The response to " + asked + " is not JSON, so it did not come from the DigitalOcean API");
        }
        int status = answer.statusCode();
        if (status < 300) {
            return content;
        }
        String said = content.path("message").asString("no reason given");
        throw new DigitalOceanApiException(
                status,
                said,
                switch (status) {
                    case 401 -> "DigitalOcean rejected DIGITALOCEAN_TOKEN: " + said;
                    case 403 -> "The DigitalOcean token does not allow " + asked + ": " + said;
                    case 429 -> "DigitalOcean is rate limiting this account: " + said + ". Run the command again later";
                    default -> "DigitalOcean rejected " + asked + " (HTTP " + status + "): " + said;
                });
    }
}
