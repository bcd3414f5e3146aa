package io.skep.provision.tls;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.local.GeneratedKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads and writes local files that only their owner may read: mode 0600, in directories of mode 0700. Files are
 * replaced atomically.
 */
public final class PrivateFiles {

    private PrivateFiles() {}

    /** Returns the content of a file, or empty if it does not exist. */
    public static Optional<String> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * Writes a file unless it already has this content. A concurrent reader sees either the old or the new content, and
     * writers in this process are serialized.
     */
    public static synchronized void write(Path file, String content) {
        try {
            if (read(file).filter(content::equals).isPresent()) {
                return;
            }
            createPrivateDirectory(Objects.requireNonNull(file.getParent(), "the file must have a parent directory"));
            GeneratedKeys.keepOutOfGit(file);
            AtomicFile.write(file, content.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Removes the named files, and then the directory if it is empty. */
    public static synchronized void remove(Path directory, String... names) {
        try {
            for (String name : names) {
                Files.deleteIfExists(directory.resolve(name));
                Files.deleteIfExists(directory.resolve(name + ".new"));
                Files.deleteIfExists(directory.resolve("." + name + ".new"));
            }
            if (Files.isDirectory(directory)) {
                try (var remaining = Files.list(directory)) {
                    if (remaining.findAny().isPresent()) {
                        return;
                    }
                }
                Files.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove the files in " + directory, e);
        }
    }

    private static void createPrivateDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            try {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } catch (UnsupportedOperationException notPosix) {
                Files.createDirectories(directory);
            }
        }
    }
}
