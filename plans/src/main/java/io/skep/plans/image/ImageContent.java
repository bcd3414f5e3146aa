package io.skep.plans.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What decides how an image behaves, as both an archive and an engine describe it. It identifies an image in the
 * containerd store, whose IDs are digests of manifests that an archive need not contain.
 *
 * @param layers the digests of the uncompressed layers
 * @param settings the defaults for containers, without the empty ones
 */
public record ImageContent(String architecture, List<String> layers, Map<String, JsonNode> settings) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long MAX_CONFIG_SIZE = 4 << 20;

    /** The images of the archive that has each ID. An ID is a digest, so a large archive is read once for all hosts. */
    private static final Map<String, Map<String, ImageContent>> ARCHIVES = new ConcurrentHashMap<>();

    /** The settings that every engine reports as the image has them. */
    private static final List<String> SETTINGS = List.of(
            "Cmd",
            "Entrypoint",
            "Env",
            "ExposedPorts",
            "Healthcheck",
            "Labels",
            "OnBuild",
            "Shell",
            "StopSignal",
            "User",
            "Volumes",
            "WorkingDir");

    /** Reads one file of an image archive. Returns empty if it is not an image's configuration. */
    static Optional<ImageContent> ofEntry(long size, InputStream file) throws IOException {
        if (size > MAX_CONFIG_SIZE) {
            return Optional.empty();
        }
        try {
            JsonNode config = JSON.readTree(file.readAllBytes());
            return config.has("rootfs")
                    ? Optional.of(of(config.path("architecture"), config.at("/rootfs/diff_ids"), config.path("config")))
                    : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty(); // a layer
        }
    }

    /** Reads what {@code docker image inspect} says of one image. */
    public static ImageContent ofInspection(JsonNode image) {
        return of(image.path("Architecture"), image.at("/RootFS/Layers"), image.path("Config"));
    }

    private static ImageContent of(JsonNode architecture, JsonNode layers, JsonNode config) {
        Map<String, JsonNode> settings = new TreeMap<>();
        for (String key : SETTINGS) {
            JsonNode value = config.path(key);
            if (value.isString() ? !value.asString().isEmpty() : !value.isEmpty()) {
                settings.put(key, value);
            }
        }
        return new ImageContent(
                architecture.asString(""),
                layers.valueStream().map(JsonNode::asString).toList(),
                settings);
    }

    /**
     * Returns whether this is an archive's image. Of an image for several platforms, the archive names one, and an
     * engine may describe another.
     */
    public boolean isImageOf(Path file, String id) throws IOException {
        Map<String, ImageContent> archive = ARCHIVES.get(id);
        if (archive == null) {
            archive = ImageArchive.readContents(file);
            for (String known : archive.keySet()) {
                ARCHIVES.put(known, archive);
            }
        }
        ImageContent named = archive.get(id);
        return equals(named)
                || (named != null && !named.architecture.equals(architecture) && archive.containsValue(this));
    }
}
