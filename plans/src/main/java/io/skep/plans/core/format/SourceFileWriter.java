package io.skep.plans.core.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;

/**
 * Atomically replaces the content of a file that the user wrote: the file always has either the old or the new text.
 * Its mode, owner and group are preserved, as is a symbolic link to it.
 */
public final class SourceFileWriter {
    private SourceFileWriter() {}

    public static void write(Path path, String text) {
        try {
            Path file = path.toRealPath();
            if (!Files.isWritable(file)) {
                throw new IOException("the file is not writable");
            }
            Path temporary = Files.createTempFile(file.getParent(), ".skep-fmt-", ".new");
            try {
                Files.write(temporary, text.getBytes(UTF_8), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                copyOwnerAndPermissions(file, temporary);
                AtomicFile.moveIntoPlace(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + path, e);
        }
    }

    private static void copyOwnerAndPermissions(Path from, Path to) throws IOException {
        PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributes current = Files.readAttributes(to, PosixFileAttributes.class);
        if (!original.owner().equals(current.owner())) {
            Files.setOwner(to, original.owner());
        }
        if (!original.group().equals(current.group())) {
            Files.setAttribute(to, "posix:group", original.group());
        }
        Files.setPosixFilePermissions(to, original.permissions());
    }
}
