package io.skep.drivers.hetzner;

import io.skep.drivers.Site;
import io.skep.drivers.support.IdempotentCreate;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for one Hetzner Cloud project. Thread-safe. */
record HetznerClient(
        Map<String, String> environment,
        HttpTransport transport,
        RequestBudget budget,
        InstantSource clock,
        RetryPolicy.Sleeper sleeper,
        Consumer<String> progress) {

    /** Ten hosts that wait at this interval use the one request a second that a project regains. */
    private static final RetryPolicy POLLING = RetryPolicy.ofAttempts(90, Duration.ofSeconds(10));

    private static final Set<String> TRANSIENT = Set.of("conflict", "locked", "resource_in_use");

    HetznerClient reportingTo(Site site) {
        return new HetznerClient(environment, transport, budget, clock, sleeper, site::say);
    }

    JsonNode post(String path, Object body) throws RemoteException, InterruptedException {
        return send("POST", path, JsonMapper.shared().writeValueAsBytes(body));
    }

    void put(String path, Object body) throws RemoteException, InterruptedException {
        send("PUT", path, JsonMapper.shared().writeValueAsBytes(body));
    }

    /** Returns the object at a path, or empty if there is none. */
    Optional<JsonNode> find(String path, String field) throws RemoteException, InterruptedException {
        try {
            return Optional.of(send("GET", path, new byte[0]).path(field));
        } catch (HetznerApiException e) {
            if (e.code().equals("not_found")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns all pages of a collection. The filter is an encoded query, or empty. */
    List<JsonNode> list(String collection, String filter) throws RemoteException, InterruptedException {
        List<JsonNode> items = new ArrayList<>();
        for (int page = 1; page > 0; ) {
            JsonNode response = send(
                    "GET",
                    collection + "?per_page=50&page=" + page + (filter.isEmpty() ? "" : "&" + filter),
                    new byte[0]);
            if (!response.path(collection).isArray()) {
                throw new RemoteException(
                        "Hetzner's response has no list of " + collection + ". Check HCLOUD_ENDPOINT", false);
            }
            response.path(collection).forEach(items::add);
            page = response.at("/meta/pagination/next_page").asInt(0);
        }
        return items;
    }

    /** Deletes an object and waits until it is gone. A firewall stays in use for a while after its server is deleted. */
    void delete(String collection, JsonNode object) throws RemoteException, InterruptedException {
        String path = collection + "/" + object.path("id").asLong();
        awaitActions(poll(path + " to be released", () -> {
            try {
                return Optional.of(send("DELETE", path, new byte[0]));
            } catch (HetznerApiException e) {
                if (e.code().equals("not_found")) {
                    return Optional.<JsonNode>of(JsonMapper.shared().createObjectNode());
                }
                if (TRANSIENT.contains(e.code())) {
                    return Optional.<JsonNode>empty();
                }
                throw e;
            }
        }));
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
                    () -> find("actions/" + action.path("id").asLong(), "action")
                            .filter(now -> !now.path("status").asString("").equals("running")));
            if (ended.path("status").asString("").equals("error")) {
                throw new HetznerApiException(
                        ended.at("/error/code").asString(""),
                        "Hetzner's action " + command + " failed: "
                                + ended.at("/error/message").asString(""),
                        false);
            }
        }
    }

    <T> T poll(String what, IdempotentCreate.ApiCall<Optional<T>> probe) throws RemoteException, InterruptedException {
        Backoff backoff = POLLING.start(clock, sleeper);
        do {
            Optional<T> result = probe.call();
            if (result.isPresent()) {
                return result.get();
            }
        } while (backoff.awaitNext());
        throw RemoteException.stillOpen(
                "Timed out waiting for " + what + " at Hetzner. Run the command again to continue waiting");
    }

    boolean hasToken() {
        return !environment.getOrDefault("HCLOUD_TOKEN", "").isBlank();
    }

    private HttpRequest request(String method, String path, byte[] body) {
        String token = environment.getOrDefault("HCLOUD_TOKEN", "").strip();
        if (!token.matches("[!-~]+")) {
            throw new UserError(
                    "The hetzner driver requires HCLOUD_TOKEN, which is " + (hasToken() ? "malformed" : "not set")
                            + ". Create a Read & Write token under Security in the Hetzner Console, then run `export HCLOUD_TOKEN=...`.");
        }
        String endpoint = environment.getOrDefault("HCLOUD_ENDPOINT", "https://api.hetzner.cloud/v1");
        try {
            return HttpRequest.newBuilder(URI.create(endpoint.replaceAll("/+$", "") + "/" + path))
                    .timeout(Duration.ofSeconds(60))
                    .header("Authorization", "Bearer " + token)
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                    .build();
        } catch (IllegalArgumentException e) {
            throw new UserError("HCLOUD_ENDPOINT is not an HTTP URL. Correct it, or run `unset HCLOUD_ENDPOINT`.", e);
        }
    }

    private JsonNode send(String method, String path, byte[] body) throws RemoteException, InterruptedException {
        String requestLine = method + " /" + path.replaceAll("[?].*", "");
        HttpResponse<byte[]> response;
        JsonNode content;
        try {
            response = budget.send(transport, request(method, path, body), progress);
            content = JsonMapper.shared().readTree(response.body());
        } catch (IOException e) {
            throw new RemoteException("Hetzner did not respond to " + requestLine + ": " + e.getMessage(), true, e);
        } catch (JacksonException e) {
            throw new RemoteException("Hetzner's response to " + requestLine + " is not JSON", true);
        }
        int status = response.statusCode();
        if (status < 300) {
            return content;
        }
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
        throw new HetznerApiException(
                code,
                "Hetzner rejected " + requestLine + ": " + reason
                        + (status == 429 ? ". Other clients may be using up the project's rate limit" : ""),
                HttpTransport.isTransient(status) || TRANSIENT.contains(code));
    }
}
