package io.skep.swarm.image;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The operating system and architecture of an image or a node, such as {@code linux/amd64}. Nodes report the kernel's
 * name for the architecture, and images use Go's.
 */
public record Platform(String os, String architecture) {

    private static final Map<String, String> ARCHITECTURE_ALIASES = Map.of(
            "x86_64", "amd64",
            "x86-64", "amd64",
            "aarch64", "arm64",
            "armv7l", "arm",
            "armv6l", "arm",
            "armhf", "arm",
            "i386", "386",
            "i686", "386");
    private static final Map<String, String> MACHINES = Map.of("arm", "armv7l", "386", "i686");

    /**
     * Reads a platform from a document with {@code OS} and {@code Architecture} fields, whose names may also be
     * lowercase.
     */
    public static Platform of(JsonNode document) {
        String os = document.path("OS").asString(document.path("os").asString(""));
        String architecture = document.path("Architecture")
                .asString(document.path("architecture").asString(""));
        String lowercase = architecture.toLowerCase(Locale.ROOT);
        return new Platform(os.toLowerCase(Locale.ROOT), ARCHITECTURE_ALIASES.getOrDefault(lowercase, lowercase));
    }

    /** Parses text such as {@code linux/arm64/v8}. The variant is dropped. */
    public static Platform parse(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("/", -1);
        String architecture = parts.length > 1 ? parts[1] : "";
        return new Platform(parts[0], ARCHITECTURE_ALIASES.getOrDefault(architecture, architecture));
    }

    /** Returns whether a node of this platform runs an image without emulation. */
    public boolean canRun(Platform image) {
        return equals(image)
                || (os.equals(image.os)
                        && Set.of("amd64 386", "arm64 arm").contains(architecture + " " + image.architecture));
    }

    /** Returns whether a node of this platform is known to run none of an image's platforms without emulation. */
    public boolean canRunNoneOf(List<Platform> image) {
        return isKnown() && !image.isEmpty() && image.stream().noneMatch(this::canRun);
    }

    /**
     * Returns the setting that keeps a global service on the nodes of an image's platforms. A constraint can require only
     * one architecture, by the kernel's name for it.
     */
    public static String constraintFor(List<Platform> image) {
        List<String> names = image.stream().map(Platform::architecture).toList();
        String machine = names.contains("amd64")
                ? "x86_64"
                : names.contains("arm64") ? "aarch64" : MACHINES.getOrDefault(names.getFirst(), names.getFirst());
        return "constraints = [\"node.platform.arch==" + machine + "\"]";
    }

    /**
     * Returns whether both parts are known. The manifests of an image that are not runnable, such as attestations, have
     * no known platform.
     */
    public boolean isKnown() {
        return !os.isEmpty() && !architecture.isEmpty() && !os.equals("unknown");
    }

    @Override
    public String toString() {
        return os + "/" + architecture;
    }
}
