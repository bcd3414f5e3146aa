package io.skep.swarm.fake;

import io.skep.plans.core.format.Sha256;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the images that are loaded into one fake engine. Like the classic store, it accepts an archive that omits a
 * layer only if it already has that layer and its parents.
 *
 * <p>Thread-safe.
 */
public final class FakeImages {
    private final ObjectNode byName = EngineJson.object();
    private final Consumer<FakeImages> changeListener;

    FakeImages(Consumer<FakeImages> changeListener) {
        this.changeListener = changeListener;
    }

    /** Returns the names of the images, in the order in which they were loaded. */
    public synchronized List<String> names() {
        return List.copyOf(byName.propertyNames());
    }

    /** Adds an image without layers, as {@code docker load} does. */
    public synchronized void add(String name, String architecture) {
        byName.putObject(name)
                .put("Id", "sha256:" + name)
                .put("Os", "linux")
                .put("Architecture", architecture)
                .putArray("RepoTags")
                .add(name);
        changeListener.accept(this);
    }

    /** Adds an image whose containers start with these variables, each as {@code NAME=value}. */
    public synchronized void addWithVariables(String name, List<String> variables) {
        add(name, "amd64");
        variables.forEach(
                byName.withObjectProperty(name).withObjectProperty("Config").putArray("Env")::add);
        changeListener.accept(this);
    }

    /** Removes an image, as {@code docker image rm} does. */
    public synchronized void remove(String name) {
        byName.remove(name);
        changeListener.accept(this);
    }

    /** Handles a request to list, inspect or remove loaded images, or returns empty for any other request. */
    synchronized Optional<FakeResponse> handle(String method, String path) {
        if (path.equals("/images/json")) {
            return Optional.of(FakeResponse.ok(EngineJson.array().addAll(List.copyOf(byName.values()))));
        }
        String name = path.replaceAll("^/images/|/json$", "");
        Optional<JsonNode> image = byName.valueStream()
                .filter(candidate -> candidate.path("Id").asString("").equals(name))
                .findFirst()
                .or(() -> byName.optional(name));
        if (image.isEmpty()) {
            return Optional.of(FakeResponse.notFound("No such image: " + name))
                    .filter(_ -> new ImageName(name).isBuilt());
        } else if (method.equals("DELETE")) {
            remove(name);
            return Optional.of(FakeResponse.ok(EngineJson.array()));
        }
        return image.map(FakeResponse::ok);
    }

    /** Loads a compressed archive. */
    synchronized FakeResponse load(byte[] archive) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                files.put(entry.getName(), tar.readAllBytes());
            }
        }
        JsonNode manifest = EngineJson.parse(files.getOrDefault("manifest.json", new byte[0]))
                .path(0);
        byte[] configBytes = files.getOrDefault(manifest.path("Config").asString(""), new byte[0]);
        JsonNode config = EngineJson.parse(configBytes);
        List<JsonNode> diffIds = config.at("/rootfs/diff_ids").valueStream().toList();
        for (int index = 0; index < diffIds.size(); index++) {
            String file = manifest.path("Layers").path(index).asString("");
            if (!files.containsKey(file) && !hasLayers(diffIds.subList(0, index + 1))) {
                return FakeResponse.ok(
                        EngineJson.object().put("error", "open " + file + ": no such file or directory"));
            }
        }
        ObjectNode image = EngineJson.object()
                .put("Id", "sha256:" + Sha256.hex(configBytes))
                .put("Os", config.path("os").asString(""))
                .put("Architecture", config.path("architecture").asString(""));
        image.set("RepoTags", manifest.path("RepoTags"));
        image.putObject("RootFS").putArray("Layers").addAll(diffIds);
        byName.set(manifest.at("/RepoTags/0").asString(""), image);
        changeListener.accept(this);
        return FakeResponse.empty();
    }

    private boolean hasLayers(List<JsonNode> chain) {
        return byName.valueStream()
                .anyMatch(image -> image.at("/RootFS/Layers")
                        .valueStream()
                        .limit(chain.size())
                        .toList()
                        .equals(chain));
    }

    synchronized ObjectNode toJson() {
        return byName.deepCopy();
    }

    synchronized void restore(JsonNode document) {
        byName.setAll((ObjectNode) document);
    }
}
