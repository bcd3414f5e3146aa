package io.skep.cli.preload;

import io.skep.plans.image.ImageArchive;
import io.skep.plans.image.ImageContent;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.bundle.LocalFile;
import io.skep.swarm.image.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the platforms for which the archives on this machine have an image. Reads each file once. Not thread-safe. */
final class ArchivePlatforms {
    private final Path directory;
    private final Map<String, Map<String, List<Platform>>> byArchive = new HashMap<>();

    ArchivePlatforms(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the platforms of a tag on an engine that loads these archives in this order. The result is empty if no
     * archive has the tag, and an empty list if the archive does not say.
     */
    Optional<List<Platform>> of(List<String> archives, String image) {
        String tag = ImageTag.normalize(image);
        return archives.reversed().stream()
                .flatMap(archive -> Stream.ofNullable(
                        byArchive.computeIfAbsent(archive, this::read).get(tag)))
                .findFirst();
    }

    /** An archive that cannot be read has no image. The step that loads it reports why. */
    private Map<String, List<Platform>> read(String archive) {
        Map<String, List<Platform>> byTag = new HashMap<>();
        try (LocalFile file = LocalFile.open(directory, archive)) {
            List<ImageArchive.Image> images = file.images().images();
            Map<String, ImageContent> contents = ImageArchive.readContents(file.path());
            // Of an image for several platforms, the archive's manifest names only one configuration.
            Map<String, ImageContent> unnamed = new HashMap<>(contents);
            images.forEach(image -> unnamed.remove(image.id()));
            for (ImageArchive.Image image : images) {
                List<Platform> platforms = Stream.concat(
                                Stream.ofNullable(contents.get(image.id())), unnamed.values().stream())
                        .map(ImageContent::architecture)
                        .filter(architecture -> !architecture.isEmpty() && !architecture.equals("unknown"))
                        .sorted()
                        .map(architecture -> Platform.parse("linux/" + architecture))
                        .distinct()
                        .toList();
                image.tags().forEach(tag -> byTag.put(ImageTag.normalize(tag), platforms));
            }
        } catch (IOException _) {
            return Map.of();
        }
        return byTag;
    }
}
