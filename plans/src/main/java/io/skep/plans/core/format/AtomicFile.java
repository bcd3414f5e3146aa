package io.skep.plans.core.format;

import io.skep.plans.text.Inspection;
import io.skep.plans.text.UninterruptibleIo;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes files atomically: after a crash, a file has either its old or its new content. It writes a temporary file in
 * the same directory, syncs it, renames it over the target, and syncs the directory. Files are accessible only to their
 * owner (mode 0600).
 */
public final class AtomicFile {

    private AtomicFile() {}

    /** Replaces a file's content. */
    public static void write(Path file, byte[] content) {
        Inspection.refuse("write a file");
        Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            writeTemporary(temporary, content, /* durable= */ true);
            moveIntoPlace(temporary, file);
            syncParentDirectory(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Writes a file that is to be moved into place. If that fails, as on a full disk, no part of it stays. */
    public static void writeTemporary(Path temporary, byte[] content, boolean durable) throws IOException {
        Files.deleteIfExists(temporary);
        try (FileOutputStream stream = create(temporary)) {
            stream.write(content);
            if (durable) {
                stream.getFD().sync();
            }
        } catch (IOException e) {
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    /**
     * Renames a finished file over its target atomically, for callers that write the temporary file themselves. It
     * syncs nothing. If the file must survive a power cut, sync the file before this call and its directory afterward.
     */
    public static void moveIntoPlace(Path temporary, Path target) throws IOException {
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Creates an empty file that only its owner can read, from the moment it exists. An interrupt does not close the
     * returned stream.
     */
    public static FileOutputStream create(Path file) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return new FileOutputStream(file.toFile());
    }

    /** Syncs the directory that contains a file, even if the current thread is interrupted. */
    public static void syncParentDirectory(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        // Only a channel can sync a directory, and an interrupt would close it.
        UninterruptibleIo.run(() -> {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        });
    }
}
