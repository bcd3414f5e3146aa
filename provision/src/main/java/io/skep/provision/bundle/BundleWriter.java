package io.skep.provision.bundle;

import io.skep.provision.archive.ImageArchive.Image;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a bundle, part after part, under another name until it is whole: a bundle that was there before stays until then. The same parts give the same
 * bytes. Used by one thread.
 */
final class BundleWriter implements AutoCloseable {

    /** Any moment will do that is always the same. */
    private static final LocalDateTime ALWAYS = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Path file;
    private final Path unfinished;
    private final OutputStream out;
    private final ZipOutputStream zip;
    private final List<BundlePart> parts = new ArrayList<>();

    BundleWriter(Path file) throws IOException {
        this.file = file;
        this.unfinished = file.resolveSibling(file.getFileName() + ".part");
        this.out = new BufferedOutputStream(Files.newOutputStream(unfinished), 1 << 16);
        this.zip = new ZipOutputStream(out);
    }

    /** Adds a file. Programs and packages are compressed already, images mostly not. */
    void add(BundlePart.Kind kind, String name, Path content, List<Image> images) throws IOException {
        String path = "%s/%d-%s".formatted(kind.word(), parts.size() + 1, name.replaceAll("[^\\w.-]", "_"));
        zip.setLevel(kind == BundlePart.Kind.IMAGE ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        begin(path);
        FileDigest sum = FileDigest.copied(content, zip);
        zip.closeEntry();
        parts.add(new BundlePart(kind, name, path, sum.size(), sum.sha256(), images));
    }

    /** Ends it and puts it in its place. */
    BundleManifest finish(Architecture architecture) throws IOException {
        BundleManifest manifest = new BundleManifest(architecture, parts);
        begin(BundleManifest.PATH);
        zip.write(manifest.written());
        zip.close();
        Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        return manifest;
    }

    private void begin(String path) throws IOException {
        ZipEntry entry = new ZipEntry(path);
        entry.setTimeLocal(ALWAYS);
        zip.putNextEntry(entry);
    }

    /** What was not finished is gone. */
    @Override
    public void close() throws IOException {
        try {
            out.close();
        } finally {
            // On a full disk closing fails too, and it is then that the room is needed.
            Files.deleteIfExists(unfinished);
        }
    }
}
