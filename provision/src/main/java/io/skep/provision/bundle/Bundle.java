package io.skep.provision.bundle;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.ZipException;

/**
 * An open bundle. A bundle is a ZIP file, so each part can be read in place without extracting the others. Every
 * problem is reported as an IOException whose message names the file.
 *
 * <p>Not thread-safe: each caller opens its own instance.
 */
public final class Bundle implements AutoCloseable {

    private static final Set<FileVersion> VERIFIED = ConcurrentHashMap.newKeySet();
    private static final ReentrantLock VERIFY_LOCK = new ReentrantLock();

    private final Path file;
    private final FileSystem zipFileSystem;
    private final BundleManifest manifest;

    /** Identifies one version of a file. Any modification of the file produces a different value. */
    private record FileVersion(Path file, long size, FileTime lastModified) {
        static FileVersion of(Path file) throws IOException {
            return new FileVersion(file.toRealPath(), Files.size(file), Files.getLastModifiedTime(file));
        }
    }

    private Bundle(Path file, FileSystem zipFileSystem, BundleManifest manifest) {
        this.file = file;
        this.zipFileSystem = zipFileSystem;
        this.manifest = manifest;
    }

    /** Opens a bundle and reads its manifest. */
    public static Bundle open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new NoSuchFileException(file + " does not exist");
        }
        FileSystem zipFileSystem = openZip(file);
        try {
            return new Bundle(file, zipFileSystem, readManifest(file, zipFileSystem));
        } catch (IOException e) {
            zipFileSystem.close();
            throw e;
        }
    }

    private static FileSystem openZip(Path file) throws IOException {
        try {
            return FileSystems.newFileSystem(file, Map.of());
        } catch (ZipException | ProviderNotFoundException e) {
            // A ZIP file's central directory is at its end, so a truncated bundle fails here.
            throw new IOException(file + " is not a bundle, or it is truncated; copy it again", e);
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + file + ": permission denied", e);
        }
    }

    private static BundleManifest readManifest(Path file, FileSystem zipFileSystem) throws IOException {
        try {
            return BundleManifest.parse(Files.readAllBytes(zipFileSystem.getPath(BundleManifest.PATH)));
        } catch (NoSuchFileException e) {
            throw new IOException(file + " is not a bundle: it has no " + BundleManifest.PATH, e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns the bundle's manifest. */
    public BundleManifest manifest() {
        return manifest;
    }

    /** Returns the path of a part. The path is valid until the bundle is closed. */
    Path path(BundlePart part) {
        return zipFileSystem.getPath(part.path());
    }

    /**
     * Verifies the checksum of every part. A file that has already been verified and has not changed is not read again.
     *
     * @throws IOException if a part is corrupt
     */
    public void verify() throws IOException {
        VERIFY_LOCK.lock();
        try {
            FileVersion version = FileVersion.of(file);
            if (VERIFIED.contains(version)) {
                return;
            }
            for (BundlePart part : manifest.parts()) {
                verify(part);
            }
            VERIFIED.add(version);
        } finally {
            VERIFY_LOCK.unlock();
        }
    }

    private void verify(BundlePart part) throws IOException {
        String messagePrefix = file + " is corrupt: part " + part.name() + " ";
        try {
            FileDigest actual = FileDigest.of(path(part));
            if (!actual.sha256().equals(part.sha256())) {
                throw new IOException(messagePrefix + "has SHA-256 " + actual.sha256() + ", expected " + part.sha256());
            }
        } catch (ZipException | EOFException | NoSuchFileException e) {
            throw new IOException(messagePrefix + "cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        zipFileSystem.close();
    }
}
