package io.skep.plans.core.format;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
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
                writeAndSync(temporary, text);
                copyOwnerAndPermissions(file, temporary);
                AtomicFile.moveIntoPlace(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + path, e);
        }
    }

    private static void writeAndSync(Path file, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    private static void copyOwnerAndPermissions(Path from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributes current = view.readAttributes();
        if (!original.owner().equals(current.owner())) {
            view.setOwner(original.owner());
        }
        if (!original.group().equals(current.group())) {
            view.setGroup(original.group());
        }
        view.setPermissions(original.permissions());
    }
}
