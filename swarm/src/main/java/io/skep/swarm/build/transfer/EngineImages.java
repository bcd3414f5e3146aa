package io.skep.swarm.build.transfer;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the images of one engine. */
public record EngineImages(EngineReader engine) {
    /** Returns the platform of an image, or empty if the engine does not have the image. */
    public Optional<Platform> platformOf(ImageName image) throws RemoteException, InterruptedException {
        Optional<ObjectNode> found = engine.find(image.inspectPath());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                isDescribed(found.get())
                        ? Platform.parse(found.get().path("Os").asString("") + "/"
                                + found.get().path("Architecture").asString(""))
                        : nativePlatform());
    }

    /** Returns whether an inspection says anything. Engine 28 describes an image that is missing a blob as empty. */
    public static boolean isDescribed(JsonNode image) {
        return !image.path("Os").asString("").isEmpty();
    }

    /** Returns the platform that the engine runs on. */
    public Platform nativePlatform() throws RemoteException, InterruptedException {
        return Platform.parse(engine.info().platform());
    }

    /** Returns the names of the images that skep built. */
    public List<ImageName> built() throws RemoteException, InterruptedException {
        return engine.list(ApiPath.to("/images/json")).stream()
                .flatMap(EngineImages::builtNames)
                .toList();
    }

    private static Stream<ImageName> builtNames(JsonNode image) {
        return image.path("RepoTags")
                .valueStream()
                .map(tag -> new ImageName(tag.asString("")))
                .filter(ImageName::isBuilt);
    }

    /** Returns whether a running container uses the image. */
    public boolean isRunning(ImageName image) throws RemoteException, InterruptedException {
        return engine.list(ApiPath.to("/containers/json")).stream()
                .anyMatch(container -> container.path("Image").asString("").equals(image.text()));
    }

    /** Returns whether the engine has the image, and BuildKit did not build it. */
    public boolean isLegacyBuild(ImageName image) throws RemoteException, InterruptedException {
        return engine.find(image.inspectPath())
                .filter(found -> !found.path("Comment").asString("").startsWith("buildkit."))
                .isPresent();
    }

    /**
     * Returns whether an export of the image has its content. If one blob is missing, the containerd store leaves out all
     * of them, so only the start of the archive is read.
     */
    boolean canExport(ImageName image, Set<String> blobPaths) throws RemoteException, InterruptedException {
        return engine.download(image.exportPath(), WorkDirectory.TIMEOUT, archive -> {
            TarArchiveInputStream tar = new TarArchiveInputStream(archive);
            TarArchiveEntry entry = tar.getNextEntry();
            while (entry != null && !blobPaths.contains(entry.getName())) {
                entry = tar.getNextEntry();
            }
            return entry != null;
        });
    }

    /** Returns whether the engine keeps its images in containerd. */
    public boolean usesContainerdStore() throws RemoteException, InterruptedException {
        return engine.info().usesContainerdStore();
    }

    /**
     * Returns how many leading layers the engine has. A layer is stored on top of its parents, so only a common prefix
     * counts.
     *
     * @param onlyBuilt whether to consider only the images that skep built
     */
    int countPresent(List<String> diffIds, boolean onlyBuilt) throws RemoteException, InterruptedException {
        int longest = 0;
        for (ObjectNode image : engine.list(ApiPath.to("/images/json"))) {
            if (onlyBuilt && builtNames(image).findAny().isEmpty()) {
                continue;
            }
            JsonNode layers = engine.find(new ImageName(image.path("Id").asString("")).inspectPath())
                    .orElseGet(EngineJson::object)
                    .path("RootFS")
                    .path("Layers");
            int count = 0;
            while (count < diffIds.size()
                    && diffIds.get(count).equals(layers.path(count).asString(""))) {
                count++;
            }
            longest = Math.max(longest, count);
        }
        return longest;
    }
}
