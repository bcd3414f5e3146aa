package io.skep.provision.archive;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An image archive, and the marker file in skep's data directory that tracks who created it.
 *
 * <ul>
 * <li>Without a marker, the archive existed before skep managed it.
 * <li>{@link #BUILD_STARTED} in the marker means that a build was interrupted.
 * <li>{@link #BUILD_FINISHED} means that skep built the archive and may delete it.
 * </ul>
 */
record ArchiveFile(Path file, Path marker) {

    private static final String BUILD_STARTED = "begun";
    private static final String BUILD_FINISHED = "made";

    static ArchiveFile of(ReadContext context, Address address, Entries spec) {
        String path = ArchiveSpec.of(spec).file().known().orElseThrow();
        return new ArchiveFile(
                context.directory().resolve(path),
                context.dataDirectory()
                        .resolve("archives")
                        .resolve(address.toString().replaceAll("[^\\w.-]", "_")));
    }

    /** Returns whether the archive exists and is not the leftover of an interrupted build. */
    boolean isComplete() {
        return Files.isRegularFile(file) && !readMarker().equals(BUILD_STARTED);
    }

    /** Returns whether skep built the archive, or started to. */
    boolean isManaged() {
        return !readMarker().isEmpty();
    }

    void startBuild() throws IOException {
        Files.createDirectories(marker.getParent());
        Files.writeString(marker, BUILD_STARTED);
        Files.deleteIfExists(file);
    }

    void finishBuild() throws IOException {
        Files.writeString(marker, BUILD_FINISHED);
    }

    /** Deletes the archive and its marker if skep built the archive. */
    void remove() throws IOException {
        if (isManaged()) {
            Files.deleteIfExists(file);
            Files.deleteIfExists(marker);
        }
    }

    private String readMarker() {
        try {
            return Files.exists(marker) ? Files.readString(marker) : "";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + marker, e);
        }
    }
}
