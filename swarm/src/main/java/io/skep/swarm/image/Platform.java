package io.skep.swarm.image;

import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The operating system and architecture of an image or a node, such as {@code linux/amd64}. Nodes report the kernel's
 * name for the architecture, and images use Go's.
 */
public record Platform(String system, String processor) {

    private static final Map<String, String> NAMES = Map.of(
            "x86_64", "amd64",
            "x86-64", "amd64",
            "aarch64", "arm64",
            "armv7l", "arm",
            "armv6l", "arm",
            "armhf", "arm",
            "i386", "386",
            "i686", "386");

    /**
     * Reads a platform from a document with {@code OS} and {@code Architecture} fields, whose names may also be
     * lowercase.
     */
    public static Platform of(JsonNode document) {
        String system = document.path("OS").asString(document.path("os").asString(""));
        String processor = document.path("Architecture")
                .asString(document.path("architecture").asString(""));
        String small = processor.toLowerCase(Locale.ROOT);
        return new Platform(system.toLowerCase(Locale.ROOT), NAMES.getOrDefault(small, small));
    }

    /**
     * Returns whether both parts are known. The manifests of an image that are not runnable, such as attestations, have
     * no known platform.
     */
    public boolean known() {
        return !system.isEmpty() && !processor.isEmpty() && !system.equals("unknown");
    }

    @Override
    public String toString() {
        return system + "/" + processor;
    }
}
