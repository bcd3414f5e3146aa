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
 * An open bundle: a ZIP file, so that each part is read where it is, without unpacking the others. Whatever is wrong with it is an
 * IOException that says so with its name. Used by one thread; every user opens one.
 */
public final class Bundle implements AutoCloseable {

    private static final Set<Stamp> SOUND = ConcurrentHashMap.newKeySet();
    private static final ReentrantLock CHECKING = new ReentrantLock();

    private final Path file;
    private final FileSystem inside;
    private final BundleManifest manifest;

    /** What would be another after any change of a file. */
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

    /** Opens one and reads its list of parts. */
    public static Bundle open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new NoSuchFileException("there is no file " + file);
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
            // The list of what is in it stands at its end.
            throw new IOException(file + " is no bundle, or its end is missing: copy it again", broken);
        } catch (AccessDeniedException closed) {
            throw new IOException("you may not read " + file, closed);
        }
    }

    private static BundleManifest manifest(Path file, FileSystem inside) throws IOException {
        try {
            return BundleManifest.read(Files.readAllBytes(inside.getPath(BundleManifest.PATH)));
        } catch (NoSuchFileException none) {
            throw new IOException(file + " is no bundle: it has no " + BundleManifest.PATH, none);
        } catch (IOException unreadable) {
            throw new IOException(file + " cannot be used: " + unreadable.getMessage(), unreadable);
        }
    }

    /** What is in it. */
    public BundleManifest contents() {
        return manifest;
    }

    /** Where a part can be read, until this is closed. */
    Path path(BundlePart part) {
        return inside.getPath(part.path());
    }

    /** Reads every part to its end and fails where one is not what was packed. A file that was found sound and did not change is not read again. */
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
        String damaged = file + " is damaged: " + part.name() + " in it ";
        try {
            FileDigest found = FileDigest.of(path(part));
            if (!found.sha256().equals(part.sha256())) {
                throw new IOException(damaged + "is not what was packed, its SHA-256 is " + found.sha256() + ", not "
                        + part.sha256());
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
