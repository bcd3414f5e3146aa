package io.skep.provision.bundle;

import io.skep.plans.core.format.AtomicFile;
import io.skep.provision.archive.ImageArchive.Image;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a bundle part by part to a temporary file, so that an existing bundle is kept until the new one is complete.
 * The output is reproducible: the same parts produce the same bytes.
 *
 * <p>Not thread-safe.
 */
final class BundleWriter implements AutoCloseable {

    /** An arbitrary fixed timestamp that keeps the output reproducible. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Path file;
    private final Path temporaryFile;
    private final OutputStream out;
    private final ZipOutputStream zip;
    private final List<BundlePart> parts = new ArrayList<>();

    BundleWriter(Path file) throws IOException {
        this.file = file;
        this.temporaryFile = file.resolveSibling(file.getFileName() + ".part");
        this.out = new BufferedOutputStream(Files.newOutputStream(temporaryFile), 1 << 16);
        this.zip = new ZipOutputStream(out);
    }

    /** Adds a file. Only images are compressed, because engine archives and packages are compressed already. */
    void add(BundlePart.PartKind kind, String name, Path content, List<Image> images) throws IOException {
        String path = "%s/%d-%s".formatted(kind.key(), parts.size() + 1, name.replaceAll("[^\\w.-]", "_"));
        zip.setLevel(kind == BundlePart.PartKind.IMAGE ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        startEntry(path);
        FileDigest digest = FileDigest.copyAndDigest(content, zip);
        zip.closeEntry();
        parts.add(new BundlePart(kind, name, path, digest.size(), digest.sha256(), images));
    }

    /** Writes the manifest and atomically moves the bundle to its final path. */
    BundleManifest finish(Architecture architecture) throws IOException {
        BundleManifest manifest = new BundleManifest(architecture, parts);
        startEntry(BundleManifest.PATH);
        zip.write(manifest.toJson());
        zip.close();
        AtomicFile.moveIntoPlace(temporaryFile, file);
        return manifest;
    }

    private void startEntry(String path) throws IOException {
        ZipEntry entry = new ZipEntry(path);
        entry.setTimeLocal(ENTRY_TIME);
        zip.putNextEntry(entry);
    }

    /** Deletes the temporary file if the bundle was not finished. */
    @Override
    public void close() throws IOException {
        try {
            out.close();
        } finally {
            // Closing also fails on a full disk, which is when the space most needs to be freed.
            Files.deleteIfExists(temporaryFile);
        }
    }
}
