package io.skep.provision.bundle;

import io.skep.provision.archive.ImageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An open local file that hosts may need. It is either a standalone file or a part of a bundle, which a spec references
 * as {@code site.skepbundle!/redis:7}. Not thread-safe.
 *
 * @param path the path to read from, valid until this file is closed
 * @param shown the name to use in messages
 */
public record LocalFile(Path path, String shown, Optional<Inside> inside) implements AutoCloseable {

    private static final String BETWEEN = "!/";

    /** A bundle and one of its parts. */
    public record Inside(Bundle bundle, BundlePart part) {}

    /** Returns the reference by which a spec identifies a part of a bundle. */
    public static String named(String bundle, String part) {
        return bundle + BETWEEN + part;
    }

    /** Returns the name of the referenced bundle part, or empty for a standalone file. */
    public static Optional<String> partNamed(String written) {
        int between = written.indexOf(BETWEEN);
        return between < 0 ? Optional.empty() : Optional.of(written.substring(between + BETWEEN.length()));
    }

    /** Returns whether the referenced file, or the bundle that contains it, exists. */
    public static boolean exists(Path folder, String written) {
        return Files.isRegularFile(folder.resolve(container(written)));
    }

    /**
     * Opens the referenced file.
     *
     * @param folder the base directory for relative paths
     * @throws IOException with a user-facing message if the file cannot be opened
     */
    public static LocalFile open(Path folder, String written) throws IOException {
        Path file = folder.resolve(container(written));
        Optional<String> name = partNamed(written);
        if (name.isEmpty()) {
            if (!Files.exists(file)) {
                throw new NoSuchFileException("the file does not exist");
            }
            return new LocalFile(file, file.toString(), Optional.empty());
        }
        Bundle bundle = Bundle.open(file);
        Optional<BundlePart> part = bundle.contents().parts().stream()
                .filter(each -> each.name().equals(name.get()))
                .findFirst();
        if (part.isEmpty()) {
            bundle.close();
            throw new IOException("it is no longer in bundle " + file);
        }
        return new LocalFile(
                bundle.path(part.get()), name.get() + " in " + file, Optional.of(new Inside(bundle, part.get())));
    }

    private static String container(String written) {
        int between = written.indexOf(BETWEEN);
        return between < 0 ? written : written.substring(0, between);
    }

    /** Returns the file name or part name, without a directory. */
    public String name() {
        return inside.map(found -> found.part().name()).orElseGet(() -> String.valueOf(path.getFileName()));
    }

    /**
     * Returns the images that loading this file adds to an engine. For a bundle part they come from the manifest, which
     * avoids reading a large archive.
     */
    public ImageArchive images() throws IOException {
        return inside.isPresent() ? new ImageArchive(inside.get().part().images()) : ImageArchive.of(path);
    }

    /** Verifies the enclosing bundle, if there is one. No part of a bundle is used if any part is corrupt. */
    public void check() throws IOException {
        if (inside.isPresent()) {
            inside.get().bundle().check();
        }
    }

    @Override
    public void close() throws IOException {
        if (inside.isPresent()) {
            inside.get().bundle().close();
        }
    }
}
