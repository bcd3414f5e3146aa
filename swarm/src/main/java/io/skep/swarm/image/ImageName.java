package io.skep.swarm.image;

import io.skep.swarm.engineapi.ApiPath;
import java.util.regex.Pattern;

/**
 * An image reference, such as {@code redis:7} or {@code registry.shop:5000/web@sha256:...}. Source: the reference
 * grammar of the distribution project.
 *
 * @param text the reference as written
 */
public record ImageName(String text) {

    /** The server name under which Docker stores the credentials for Docker Hub. */
    private static final String DOCKER_HUB = "https://index.docker.io/v1/";

    private static final Pattern PATTERN =
            Pattern.compile("([\\w.:\\[\\]-]+/)?[a-z0-9][a-z0-9._/-]*(:\\w[\\w.-]*)?(@\\S+)?");

    /**
     * Returns whether the reference looks valid. The check accepts some references that engines reject, but never
     * rejects a valid one.
     */
    public boolean isWellFormed() {
        return PATTERN.matcher(text).matches();
    }

    /** Returns whether the reference has a digest, and so identifies the same image even if its tag moves. */
    public boolean hasDigest() {
        return text.contains("@");
    }

    /** Returns the reference without its digest. */
    public ImageName withoutDigest() {
        int at = text.indexOf('@');
        return at < 0 ? this : new ImageName(text.substring(0, at));
    }

    /** Returns the reference with the given digest, replacing any existing one. */
    public ImageName withDigest(String digest) {
        return new ImageName(withoutDigest().text + "@" + digest);
    }

    /** Returns the server name under which the registry's credentials are stored. */
    public String server() {
        int slash = text.indexOf('/');
        String firstSegment = slash < 0 ? "" : text.substring(0, slash);
        boolean isHost = firstSegment.contains(".") || firstSegment.contains(":") || firstSegment.equals("localhost");
        boolean isDockerHub = firstSegment.equals("docker.io") || firstSegment.equals("index.docker.io");
        return isHost && !isDockerHub ? firstSegment : DOCKER_HUB;
    }

    /** Returns the Engine API path that looks up the image in its registry. */
    ApiPath distributionPath() {
        return ApiPath.to("/distribution", (text + "/json").split("/", -1));
    }
}
