package io.skep.swarm.image;

import io.skep.plans.image.BuiltImages;
import io.skep.swarm.engineapi.ApiPath;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An image reference, such as {@code redis:7} or {@code registry.shop:5000/web@sha256:...}. Source: the reference
 * grammar of the distribution project.
 *
 * @param text the reference as written
 */
public record ImageName(String text) {
    public static final String BUILT_PREFIX = BuiltImages.PREFIX;

    /** The server name under which Docker stores the credentials for Docker Hub. */
    private static final String DOCKER_HUB = "https://index.docker.io/v1/";

    private static final String HUB_PREFIX = "^((index\\.)?docker\\.io/)?(library/)?";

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

    /** Returns the digest, or an empty string if the reference has none. */
    public String digest() {
        return hasDigest() ? text.substring(text.indexOf('@') + 1) : "";
    }

    /** Returns the reference without its digest. */
    public ImageName withoutDigest() {
        int at = text.indexOf('@');
        return at < 0 ? this : new ImageName(text.substring(0, at));
    }

    /**
     * Returns references as a reader needs them. A digest is left out if the tag tells the images apart, and is otherwise
     * cut to the twelve digits that Docker shows. A built image loses the prefix that all of a topology's images have.
     */
    public static List<String> brief(List<String> references) {
        List<ImageName> images = references.stream().map(ImageName::new).toList();
        boolean tagsDiffer =
                images.stream().map(ImageName::withoutDigest).distinct().count() == images.size();
        return images.stream()
                .map(image -> tagsDiffer && !image.withoutDigest().text.equals(image.repository())
                        ? image.withoutDigest().text
                        : image.text.replaceFirst("(@\\w+:\\p{XDigit}{12})\\p{XDigit}+$", "$1"))
                .map(name -> name.replaceFirst("^" + BUILT_PREFIX + "[^/]+/", ""))
                .toList();
    }

    /** Returns this reference as a reader needs it when no other is shown beside it. */
    public String brief() {
        return brief(List.of(text)).getFirst();
    }

    /** Returns whether this is the name, either exactly or with a digest added. */
    public boolean isNamed(ImageName name) {
        return equals(name) || withoutDigest().equals(name);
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

    /** Returns the registry's host and port, as {@code docker login} takes them. */
    public String registry() {
        return isOnDockerHub() ? "docker.io" : server();
    }

    /** Returns the Engine API path that looks up the image in its registry. */
    ApiPath distributionPath() {
        return ApiPath.to("/distribution", (text + "/json").split("/", -1));
    }

    /** Returns whether skep builds this image, so that no registry has it. */
    public boolean isBuilt() {
        return text.startsWith(BUILT_PREFIX);
    }

    /** Returns the reference without its tag and digest. */
    public String repository() {
        return withoutDigest().text.replaceFirst(":[^:/]*$", "");
    }

    /** Returns whether both name the same repository, with or without the prefixes that Docker Hub's images may omit. */
    public boolean hasRepositoryOf(ImageName other) {
        return repository()
                .replaceFirst(HUB_PREFIX, "")
                .equals(other.repository().replaceFirst(HUB_PREFIX, ""));
    }

    public boolean isOnDockerHub() {
        return server().equals(DOCKER_HUB);
    }

    /** Returns the name with its registry and tag, as containerd stores it: {@code docker.io/library/redis:latest} for {@code redis}. */
    public String qualified() {
        String tagged = repository() + ":" + tag();
        if (!isOnDockerHub()) {
            return tagged;
        }
        String path = tagged.replaceFirst("^(index\\.)?docker\\.io/", "");
        return "docker.io/" + (path.contains("/") ? "" : "library/") + path;
    }

    /** Returns the tag, which defaults to {@code latest}. */
    public String tag() {
        String suffix = withoutDigest().text.substring(repository().length());
        return suffix.isEmpty() ? "latest" : suffix.substring(1);
    }

    /** Returns the Engine API path that describes the image on an engine. */
    public ApiPath inspectPath() {
        return ApiPath.to("/images", (text + "/json").split("/", -1));
    }

    /** Returns the Engine API path that gives the image another name. */
    public ApiPath tagPath(ImageName other) {
        return ApiPath.to("/images", (text + "/tag").split("/", -1))
                .with("repo", other.repository())
                .with("tag", other.tag());
    }

    /** Returns the Engine API path that exports the image as an archive. */
    public ApiPath exportPath() {
        return ApiPath.to("/images", (text + "/get").split("/", -1));
    }

    /** Returns the Engine API path that removes the image even if the containers of ended tasks refer to it. */
    public ApiPath removalPath() {
        return ApiPath.to("/images", text.split("/", -1)).with("force", "true");
    }
}
