package io.skep.plans.provider.install;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes the checksums of a lock file. A package can exceed a gigabyte, so each file's digest is remembered in a
 * directory for as long as the file's size, inode and times stay the same.
 */
record PackageHashes(Path directory) {

    /** File times advance in ticks, so a file that is younger than this could change again without a trace. */
    private static final long TICK_MILLIS = 20;

    /** Returns the {@code h1:} hash of files, from their SHA-256 digests by name. */
    static String h1(SortedMap<String, String> digests) {
        StringBuilder listing = new StringBuilder();
        digests.forEach((name, digest) -> listing.append(digest + "  " + name + "\n"));
        return "h1:"
                + Base64.getEncoder()
                        .encodeToString(Digests.of("SHA-256", listing.toString().getBytes(StandardCharsets.UTF_8)));
    }

    String h1(Path unpacked) throws IOException {
        Path root = unpacked.toRealPath();
        SortedMap<String, String> digests = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                digests.put(root.relativize(file).toString(), sha256(file));
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        return h1(digests);
    }

    String sha256(Path file) throws IOException {
        long now = System.currentTimeMillis();
        Map<String, Object> stat = new TreeMap<>(Files.readAttributes(file, "unix:size,ino,lastModifiedTime,ctime"));
        Path memo = directory.resolve(Sha256.hex(file.toAbsolutePath().toString()));
        String remembered = read(memo);
        String prefix = stat + " ";
        if (remembered.startsWith(prefix) && remembered.length() == prefix.length() + 64) {
            return remembered.substring(prefix.length());
        }
        try (InputStream content = Files.newInputStream(file)) {
            String digest = Digests.hex("SHA-256", content);
            if (stat.get("ctime") instanceof FileTime changed && changed.toMillis() < now - TICK_MILLIS) {
                remember(memo, prefix + digest);
            }
            return digest;
        }
    }

    private static String read(Path memo) {
        try {
            return Files.readString(memo);
        } catch (IOException _) {
            return "";
        }
    }

    /** A partial write has the wrong length, and is ignored. */
    private void remember(Path memo, String text) {
        try {
            Files.createDirectories(directory);
            Files.writeString(memo, text);
        } catch (IOException _) {
            // Only speed depends on it: the next run hashes the file again.
        }
    }
}
