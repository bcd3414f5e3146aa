package io.skep.provision.bundle;

import io.skep.provision.archive.ImageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file of this machine that hosts may need, open: one that stands alone, or a part of a bundle, which specs write as {@code
 * site.skepbundle!/redis:7}. Used by one thread.
 *
 * @param path where it can be read until it is closed
 * @param shown for people
 */
public record LocalFile(Path path, String shown, Optional<Inside> inside) implements AutoCloseable {

    private static final String BETWEEN = "!/";

    /** The bundle and the part of it. */
    public record Inside(Bundle bundle, BundlePart part) {}

    /** How a spec names a part of a bundle. */
    public static String named(String bundle, String part) {
        return bundle + BETWEEN + part;
    }

    /** The part that is so named; empty for a file that stands alone. */
    public static Optional<String> partNamed(String written) {
        int between = written.indexOf(BETWEEN);
        return between < 0 ? Optional.empty() : Optional.of(written.substring(between + BETWEEN.length()));
    }

    /** Whether the file is there, or the bundle that it is in. */
    public static boolean exists(Path folder, String written) {
        return Files.isRegularFile(folder.resolve(container(written)));
    }

    /**
     * Opens one.
     *
     * @param folder where relative paths begin
     * @throws IOException that says in words what is wrong with it
     */
    public static LocalFile open(Path folder, String written) throws IOException {
        Path file = folder.resolve(container(written));
        Optional<String> name = partNamed(written);
        if (name.isEmpty()) {
            if (!Files.exists(file)) {
                throw new NoSuchFileException("there is no such file");
            }
            return new LocalFile(file, file.toString(), Optional.empty());
        }
        Bundle bundle = Bundle.open(file);
        Optional<BundlePart> part = bundle.contents().parts().stream()
                .filter(each -> each.name().equals(name.get()))
                .findFirst();
        if (part.isEmpty()) {
            bundle.close();
            throw new IOException("it is not in the bundle " + file + " any more");
        }
        return new LocalFile(
                bundle.path(part.get()), name.get() + " in " + file, Optional.of(new Inside(bundle, part.get())));
    }

    private static String container(String written) {
        int between = written.indexOf(BETWEEN);
        return between < 0 ? written : written.substring(0, between);
    }

    /** Its name alone. */
    public String name() {
        return inside.map(found -> found.part().name()).orElseGet(() -> String.valueOf(path.getFileName()));
    }

    /** What images an engine has once it is loaded. A bundle's list says it, so that nothing large is read. */
    public ImageArchive images() throws IOException {
        return inside.isPresent() ? new ImageArchive(inside.get().part().images()) : ImageArchive.of(path);
    }

    /** Fails where it is in a bundle that is damaged anywhere: nothing of such a one is used. */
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
