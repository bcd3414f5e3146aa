package io.skep.swarm.image.context;

import io.skep.plans.image.ImageContent;
import io.skep.plans.image.ImageTar;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An image archive that a build uses as a base.
 *
 * @param manifest the text of its {@code manifest.json}, which names the digest of each image
 */
public record PreloadArchive(Path file, String manifest) {
    /** Reads the manifest of an archive, which may be compressed with gzip. */
    public static PreloadArchive read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("the image archive " + file + " does not exist");
        }
        try {
            return new PreloadArchive(file, EngineJson.write(EngineJson.parse(ImageTar.readManifest(file))));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " is not an image archive: " + e.getMessage(), e);
        }
    }

    /** Returns whether each tag of the archive names the same image on the engine. */
    public boolean isLoaded(EngineReader engine) throws IOException, RemoteException, InterruptedException {
        Map<String, ImageContent> contents = new HashMap<>();
        for (JsonNode image : EngineJson.parse(manifest)) {
            String id = ImageTar.imageId(image.path("Config").asString(""));
            if (image.path("RepoTags").isEmpty()) {
                return false;
            }
            for (JsonNode tag : image.path("RepoTags")) {
                Optional<ImageView> found = ImageView.find(engine, new ImageName(tag.asString("")));
                if (found.isEmpty()) {
                    return false;
                } else if (!found.get().id().text().equals(id)) {
                    // The containerd store has IDs of its own.
                    contents = contents.isEmpty() ? ImageTar.readContents(file) : contents;
                    if (!ImageContent.ofInspection(found.get().json()).isImageOf(contents, id)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
