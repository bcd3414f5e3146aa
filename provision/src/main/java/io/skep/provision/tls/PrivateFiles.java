package io.skep.provision.tls;

import io.skep.plans.local.GeneratedKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;

/** Files on the machine that runs skep that nobody else may read: mode 0600, in folders of mode 0700, replaced as a whole. */
public final class PrivateFiles {

    private PrivateFiles() {}

    /** The content of a file; empty where there is none. */
    public static Optional<String> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    /** Writes a file, unless it says that already. Whoever reads it meanwhile gets the old one or the new one; who writes waits for another. */
    public static synchronized void write(Path file, String content) {
        try {
            if (read(file).filter(content::equals).isPresent()) {
                return;
            }
            folder(Objects.requireNonNull(file.getParent(), "a file in a folder"));
            GeneratedKeys.keepOutOfGit(file);
            Path half = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(half);
            created(half);
            Files.write(half, content.getBytes(StandardCharsets.UTF_8));
            Files.move(half, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + file, failed);
        }
    }

    /** Removes files, and then each folder in which nothing is left. */
    public static synchronized void remove(Path folder, String... names) {
        try {
            for (String name : names) {
                Files.deleteIfExists(folder.resolve(name));
                Files.deleteIfExists(folder.resolve(name + ".new"));
            }
            if (Files.isDirectory(folder)) {
                try (var left = Files.list(folder)) {
                    if (left.findAny().isPresent()) {
                        return;
                    }
                }
                Files.delete(folder);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove what is in " + folder, failed);
        }
    }

    private static void folder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            try {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } catch (UnsupportedOperationException notPosix) {
                Files.createDirectories(folder);
            }
        }
    }

    private static void created(Path file) throws IOException {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (UnsupportedOperationException notPosix) {
            Files.createFile(file);
        }
    }
}
