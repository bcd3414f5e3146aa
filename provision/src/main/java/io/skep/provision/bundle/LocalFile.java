package io.skep.provision.bundle;

import io.skep.plans.image.ImageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An open local file that hosts may need. It is either a standalone file or a part of a bundle, which a spec references
 * as {@code site.skepbundle!/redis:7}. Not thread-safe.
 *
 * @param path the path to read from, valid until this file is closed
 * @param displayName the name to use in messages
 */
public record LocalFile(Path path, String displayName, Optional<BundleEntry> bundleEntry) implements AutoCloseable {

    private static final String SEPARATOR = "!/";

    /** A bundle and one of its parts. */
    public record BundleEntry(Bundle bundle, BundlePart part) {}

    /** Returns the reference by which a spec identifies a part of a bundle. */
    public static String partReference(String bundle, String part) {
        return bundle + SEPARATOR + part;
    }

    /** Returns the name of the referenced bundle part, or empty for a standalone file. */
    public static Optional<String> partName(String reference) {
        int separatorIndex = reference.indexOf(SEPARATOR);
        return separatorIndex < 0
                ? Optional.empty()
                : Optional.of(reference.substring(separatorIndex + SEPARATOR.length()));
    }

    /** Returns whether the referenced file, or the bundle that contains it, exists. */
    public static boolean exists(Path directory, String reference) {
        return Files.isRegularFile(directory.resolve(filePath(reference)));
    }

    /**
     * Opens the referenced file.
     *
     * @param directory the base directory for relative paths
     * @throws IOException with a user-facing message if the file cannot be opened
     */
    public static LocalFile open(Path directory, String reference) throws IOException {
        Path file = directory.resolve(filePath(reference));
        Optional<String> name = partName(reference);
        if (name.isEmpty()) {
            if (!Files.exists(file)) {
                throw new NoSuchFileException("the file does not exist");
            }
            return new LocalFile(file, file.toString(), Optional.empty());
        }
        Bundle bundle = Bundle.open(file);
        Optional<BundlePart> part = bundle.manifest().parts().stream()
                .filter(candidate -> candidate.name().equals(name.get()))
                .findFirst();
        if (part.isEmpty()) {
            bundle.close();
            throw new IOException("it is no longer in bundle " + file);
        }
        return new LocalFile(
                bundle.path(part.get()), name.get() + " in " + file, Optional.of(new BundleEntry(bundle, part.get())));
    }

    /**
     * Returns the image ID that each tag has once the archives are loaded in this order. An archive that cannot be read has no tag.
     * The step that loads it reports why.
     */
    public static Map<String, String> idsByTag(Path directory, List<String> archives) {
        Map<String, String> ids = new LinkedHashMap<>();
        for (String archive : archives) {
            try (LocalFile file = open(directory, archive)) {
                file.images()
                        .images()
                        .forEach(image -> image.tags().forEach(tag -> ids.put(ImageTag.normalize(tag), image.id())));
            } catch (IOException _) {
                // The other archives still count.
            }
        }
        return ids;
    }

    private static String filePath(String reference) {
        int separatorIndex = reference.indexOf(SEPARATOR);
        return separatorIndex < 0 ? reference : reference.substring(0, separatorIndex);
    }

    /** Returns the file name or part name, without a directory. */
    public String name() {
        return bundleEntry.map(entry -> entry.part().name()).orElseGet(() -> String.valueOf(path.getFileName()));
    }

    /**
     * Returns the images that loading this file adds to an engine. For a bundle part they come from the manifest, which
     * avoids reading a large archive.
     */
    public ImageArchive images() throws IOException {
        return bundleEntry.isPresent()
                ? new ImageArchive(bundleEntry.get().part().images())
                : ImageArchive.read(path);
    }

    /** Verifies the enclosing bundle, if there is one. No part of a bundle is used if any part is corrupt. */
    public void verify() throws IOException {
        if (bundleEntry.isPresent()) {
            bundleEntry.get().bundle().verify();
        }
    }

    @Override
    public void close() throws IOException {
        if (bundleEntry.isPresent()) {
            bundleEntry.get().bundle().close();
        }
    }
}
