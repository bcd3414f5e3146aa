package io.skep.swarm.fake;

import io.skep.plans.core.format.Sha256;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the registries that fake engines reach. By default every image exists, has no digest or platforms, and is on
 * every node. A repository is <em>tracked</em> once an image is pushed to it: then only pushed images exist, a node has
 * only those that it has pulled or loaded, and outages and logins apply.
 *
 * <p>Thread-safe.
 */
public final class FakeRegistry {

    /** Stands for a request without credentials. */
    static final int ANONYMOUS = 0;

    private static final int WRONG_LOGIN = -1;

    private static final FakeResponse UNKNOWN_MANIFEST = FakeResponse.error(404, "manifest unknown: manifest unknown");

    private final Map<String, FakeResponse> responses = new HashMap<>();
    private final List<String> authHeaders = new ArrayList<>();
    private final Set<String> repositories = new HashSet<>();
    private final Map<String, String> digests = new HashMap<>();
    private final List<String> logins = new ArrayList<>();
    private final Set<String> cutOffHosts = new HashSet<>();
    private final List<Pull> pulls = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private int pushes;

    /**
     * An attempt to pull an image of a tracked repository.
     *
     * @param byTask whether a starting task pulled, and not a client of the Engine API
     */
    public record Pull(String host, String image, boolean byTask, boolean succeeded) {}

    /** Stubs the digest of an image and the platforms that it supports, such as {@code linux/amd64}. */
    public synchronized void stubImage(String image, String digest, String... platforms) {
        responses.put(image, describe(digest, platforms));
    }

    /** Tracks an image's repository without pushing to it, as for an image that exists only in an archive. */
    public synchronized void track(String image) {
        repositories.add(new ImageName(image).repository());
    }

    /** Pushes new content under a tag, and returns its digest. What the tag named before stays under its digest. */
    public synchronized String push(String image) {
        ImageName name = new ImageName(image);
        String digest = "sha256:" + Sha256.hex(image + " " + ++pushes);
        track(image);
        responses.remove(image);
        digests.put(FakeImages.keyOf(name), digest);
        digests.put(FakeImages.keyOf(name.withDigest(digest)), digest);
        return digest;
    }

    /** Answers from now on that there is no such image. A pushed image is gone under its digest too. */
    public synchronized void removeImage(String image) {
        responses.put(image, UNKNOWN_MANIFEST);
        String digest = digests.get(FakeImages.keyOf(new ImageName(image)));
        digests.values().removeIf(candidate -> candidate.equals(digest));
    }

    /** Denies access to an image from now on. */
    public synchronized void denyImage(String image, String reason) {
        responses.put(image, FakeResponse.error(403, reason));
    }

    /** Refuses connections until {@link #bringBack}. */
    public void takeDown() {
        failWith("dial tcp 192.0.2.50:443: connect: connection refused");
    }

    /** Fails every connection with this error, such as that of an unknown CA, until {@link #bringBack}. */
    public synchronized void failWith(String error) {
        failure = Optional.of(error);
    }

    /** Keeps one host from the registry until {@link #bringBack}. */
    public synchronized void cutOff(String host) {
        cutOffHosts.add(host);
    }

    public synchronized void bringBack() {
        failure = Optional.empty();
        cutOffHosts.clear();
    }

    /** Accepts only this login from now on. The credentials that the swarm has stored with its services expire. */
    public synchronized void requireLogin(String user, String password) {
        logins.add(user + ":" + password);
    }

    /** Returns every attempt to pull a tracked image, oldest first. */
    public synchronized List<Pull> pulls() {
        return List.copyOf(pulls);
    }

    /**
     * Returns the path and {@code X-Registry-Auth} header of each request that had one: {@code /services/create
     * eyJ...}.
     */
    public synchronized List<String> authHeaders() {
        return List.copyOf(authHeaders);
    }

    /** Records a request's credentials, and returns a number that stands for them, so that no simulation saves them. */
    synchronized int identify(String path, String header) {
        authHeaders.add(path + " " + header);
        if (logins.isEmpty()) {
            return ANONYMOUS;
        }
        JsonNode auth = EngineJson.parse(Base64.getUrlDecoder().decode(header));
        int index = logins.lastIndexOf(
                auth.path("username").asString("") + ":" + auth.path("password").asString(""));
        return index < 0 ? WRONG_LOGIN : index + 1;
    }

    synchronized boolean tracks(ImageName image) {
        return repositories.contains(image.repository());
    }

    synchronized FakeResponse inspect(String host, ImageName image, int login) {
        if (!tracks(image)) {
            return responses.getOrDefault(image.text(), FakeResponse.ok(EngineJson.object()));
        }
        String request = "Get \"https://" + image.server().replaceAll("^https://|/v1/$", "") + "/v2/\": ";
        if (failure.isPresent() || cutOffHosts.contains(host)) {
            return FakeResponse.error(500, request + failure.orElse("dial tcp 192.0.2.50:443: i/o timeout"));
        } else if (!logins.isEmpty() && login != logins.size()) {
            return login == ANONYMOUS
                    ? FakeResponse.error(500, request + "no basic auth credentials")
                    : FakeResponse.error(401, "unauthorized: authentication required");
        }
        String digest = digests.get(FakeImages.keyOf(image));
        return responses.getOrDefault(image.text(), digest == null ? UNKNOWN_MANIFEST : describe(digest));
    }

    /** Answers like {@link #inspect}, and counts the request as a pull. */
    synchronized FakeResponse pull(String host, ImageName image, int login, boolean byTask) {
        FakeResponse response = inspect(host, image, login);
        pulls.add(new Pull(host, image.text(), byTask, response.status() == 200));
        return response;
    }

    private static FakeResponse describe(String digest, String... platforms) {
        ObjectNode body = EngineJson.object();
        body.putObject("Descriptor").put("digest", digest);
        ArrayNode list = body.putArray("Platforms");
        for (String platform : platforms) {
            String[] parts = platform.split("/", 2);
            list.addObject().put("os", parts[0]).put("architecture", parts[1]);
        }
        return FakeResponse.ok(body);
    }
}
