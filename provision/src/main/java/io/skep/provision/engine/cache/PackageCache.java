package io.skep.provision.engine.cache;

import io.skep.plans.core.format.AtomicFile;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.engine.cache.PendingDownloads.PackageFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A directory of packages, each named after its SHA-256. A host asks only for checksums from its own signed index, so
 * no host can make another install anything else. Several processes may share the directory.
 */
record PackageCache(Path directory, Instant now) {

    private static final Duration RETENTION = Duration.ofDays(30);

    /** Returns a package's file, or empty if it is missing or damaged. */
    Optional<Path> find(PackageFile file) throws IOException {
        Path path = directory.resolve(file.sha256());
        if (!Files.isRegularFile(path) || !isIntact(path, file)) {
            return Optional.empty();
        }
        Files.setLastModifiedTime(path, FileTime.from(now));
        return Optional.of(path);
    }

    /** Adds a package atomically. Fails if the content is not what the index describes. */
    void store(PackageFile file, byte[] content) throws IOException {
        Path partial = Files.createTempFile(Files.createDirectories(directory), "partial-", "");
        try {
            Files.write(partial, content);
            if (!isIntact(partial, file)) {
                throw new IOException(file.name() + " does not have the checksum that the package index lists");
            }
            Files.setLastModifiedTime(partial, FileTime.from(now));
            AtomicFile.moveIntoPlace(partial, directory.resolve(file.sha256()));
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Deletes the packages that no host has needed for a month. */
    void removeUnused() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (isUnused(file)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private boolean isUnused(Path file) throws IOException {
        try {
            return Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(RETENTION));
        } catch (NoSuchFileException _) {
            // Another download has just renamed or deleted it.
            return false;
        }
    }

    private static boolean isIntact(Path path, PackageFile file) throws IOException {
        return FileDigest.of(path).equals(new FileDigest(file.size(), file.sha256()));
    }
}
