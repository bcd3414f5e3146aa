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

    private static final Set<Stamp> SOUND = ConcurrentHashMap.newKeySet();
    private static final ReentrantLock CHECKING = new ReentrantLock();

    private final Path file;
    private final FileSystem inside;
    private final BundleManifest manifest;

    /** Identifies one version of a file. Any modification of the file produces a different value. */
    private record Stamp(Path file, long size, FileTime changed) {
        static Stamp of(Path file) throws IOException {
            return new Stamp(file.toRealPath(), Files.size(file), Files.getLastModifiedTime(file));
        }
    }

    private Bundle(Path file, FileSystem inside, BundleManifest manifest) {
        this.file = file;
        this.inside = inside;
        this.manifest = manifest;
    }

    /** Opens a bundle and reads its manifest. */
    public static Bundle open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new NoSuchFileException(file + " does not exist");
        }
        FileSystem inside = mounted(file);
        try {
            return new Bundle(file, inside, manifest(file, inside));
        } catch (IOException unreadable) {
            inside.close();
            throw unreadable;
        }
    }

    private static FileSystem mounted(Path file) throws IOException {
        try {
            return FileSystems.newFileSystem(file, Map.of());
        } catch (ZipException | ProviderNotFoundException broken) {
            // A ZIP file's central directory is at its end, so a truncated bundle fails here.
            throw new IOException(file + " is not a bundle, or it is truncated; copy it again", broken);
        } catch (AccessDeniedException closed) {
            throw new IOException("cannot read " + file + ": permission denied", closed);
        }
    }

    private static BundleManifest manifest(Path file, FileSystem inside) throws IOException {
        try {
            return BundleManifest.read(Files.readAllBytes(inside.getPath(BundleManifest.PATH)));
        } catch (NoSuchFileException none) {
            throw new IOException(file + " is not a bundle: it has no " + BundleManifest.PATH, none);
        } catch (IOException unreadable) {
            throw new IOException(file + " cannot be used: " + unreadable.getMessage(), unreadable);
        }
    }

    /** Returns the bundle's manifest. */
    public BundleManifest contents() {
        return manifest;
    }

    /** Returns the path of a part. The path is valid until the bundle is closed. */
    Path path(BundlePart part) {
        return inside.getPath(part.path());
    }

    /**
     * Verifies the checksum of every part. A file that has already been verified and has not changed is not read again.
     *
     * @throws IOException if a part is corrupt
     */
    public void check() throws IOException {
        CHECKING.lock();
        try {
            Stamp stamp = Stamp.of(file);
            if (SOUND.contains(stamp)) {
                return;
            }
            for (BundlePart part : manifest.parts()) {
                check(part);
            }
            SOUND.add(stamp);
        } finally {
            CHECKING.unlock();
        }
    }

    private void check(BundlePart part) throws IOException {
        String damaged = file + " is corrupt: part " + part.name() + " ";
        try {
            FileDigest found = FileDigest.of(path(part));
            if (!found.sha256().equals(part.sha256())) {
                throw new IOException(damaged + "has SHA-256 " + found.sha256() + ", expected " + part.sha256());
            }
        } catch (ZipException | EOFException | NoSuchFileException broken) {
            throw new IOException(damaged + "cannot be read: " + broken.getMessage(), broken);
        }
    }

    @Override
    public void close() throws IOException {
        inside.close();
    }
}
