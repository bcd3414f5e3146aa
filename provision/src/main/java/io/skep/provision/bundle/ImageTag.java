package io.skep.provision.bundle;

/** Normalizes image references to the form that an engine reports after loading the image. */
public final class ImageTag {

    private ImageTag() {}

    /**
     * Normalizes a reference and drops its digest. Both {@code redis} and {@code docker.io/library/redis} become {@code
     * redis:latest}.
     */
    public static String normalize(String reference) {
        String name = reference
                .replaceFirst("@.*", "")
                .replaceFirst("^(index\\.)?docker\\.io/", "")
                .replaceFirst("^library/", "");
        return name.indexOf(':', name.lastIndexOf('/') + 1) < 0 ? name + ":latest" : name;
    }
}
