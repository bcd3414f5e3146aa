package io.skep.provision.archive;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An image archive and the marker file in skep's data directory that tracks who created it. No marker means that the
 * archive existed before. The marker "begun" means that a build was interrupted. The marker "made" means that skep
 * built the archive and may delete it.
 */
record ArchiveFile(Path file, Path mark) {

    private static final String BEGUN = "begun";
    private static final String MADE = "made";

    static ArchiveFile of(ReadContext window, Address address, Entries spec) {
        String path = Values.textOf(spec, "file").orElseThrow();
        return new ArchiveFile(
                window.folder().resolve(path),
                window.ownFolder()
                        .resolve("archives")
                        .resolve(address.toString().replaceAll("[^\\w.-]", "_")));
    }

    /** Returns whether the archive exists and is not the leftover of an interrupted build. */
    boolean complete() {
        return Files.isRegularFile(file) && !marked().equals(BEGUN);
    }

    /** Returns whether skep built the archive, or started to. */
    boolean ours() {
        return !marked().isEmpty();
    }

    void begin() throws IOException {
        Files.createDirectories(mark.getParent());
        Files.writeString(mark, BEGUN);
        Files.deleteIfExists(file);
    }

    void end() throws IOException {
        Files.writeString(mark, MADE);
    }

    /** Deletes the archive and its marker if skep built the archive. */
    void remove() throws IOException {
        if (ours()) {
            Files.deleteIfExists(file);
            Files.deleteIfExists(mark);
        }
    }

    private String marked() {
        try {
            return Files.exists(mark) ? Files.readString(mark) : "";
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + mark, unreadable);
        }
    }
}
