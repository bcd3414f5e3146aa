package io.skep.plans.image;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads the file that {@code docker save} writes: a tar archive, which may be compressed with gzip. */
public final class ImageTar {

    private static final int BUFFER_SIZE = 1 << 16;

    private ImageTar() {}

    public static TarArchiveInputStream open(Path file) throws IOException {
        BufferedInputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_SIZE);
        raw.mark(2);
        boolean compressed = raw.read() == 0x1f && raw.read() == 0x8b;
        raw.reset();
        return new TarArchiveInputStream(compressed ? new GZIPInputStream(raw, BUFFER_SIZE) : raw);
    }

    /** Returns the archive's {@code manifest.json}, which lists its images. */
    public static byte[] readManifest(Path file) throws IOException {
        try (TarArchiveInputStream tar = open(file)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().replaceFirst("^\\./", "").equals("manifest.json")) {
                    return tar.readAllBytes();
                }
            }
        }
        throw new IOException("it has no manifest.json (`docker save` writes one)");
    }

    /** Returns the content of each image in the archive, by the image's ID. */
    public static Map<String, ImageContent> readContents(Path file) throws IOException {
        Map<String, ImageContent> contents = new HashMap<>();
        try (TarArchiveInputStream tar = open(file)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String id = imageId(entry.getName());
                ImageContent.ofEntry(entry.getSize(), tar).ifPresent(content -> contents.put(id, content));
            }
        }
        return contents;
    }

    /**
     * Returns an image's ID from the path of its configuration, which is {@code <digest>.json} in older archives and
     * {@code blobs/sha256/<digest>} in newer ones.
     */
    public static String imageId(String configPath) {
        return "sha256:" + configPath.replaceAll(".*/|\\.json$", "");
    }
}
