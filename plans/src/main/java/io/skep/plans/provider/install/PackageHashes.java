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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Computes the checksums of a lock file. A package can exceed a gigabyte, so each file's digest is remembered in a
 * directory for as long as the file's size, inode and times stay the same.
 */
record PackageHashes(Path directory, Consumer<String> progress) {

    /** The size from which work on a file is long enough to report. */
    static final long LARGE = 50 << 20;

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
        String stamp = stamp(file);
        String remembered = read(memoOf(file));
        if (remembered.startsWith(stamp) && remembered.length() == stamp.length() + 64) {
            return remembered.substring(stamp.length());
        }
        boolean settled = Files.getAttribute(file, "unix:ctime") instanceof FileTime changed
                && changed.toMillis() < System.currentTimeMillis() - TICK_MILLIS;
        if (Files.size(file) > LARGE) {
            progress.accept("Computing the checksum of " + file.getFileName() + "...");
        }
        try (InputStream content = Files.newInputStream(file)) {
            String digest = Digests.hex("SHA-256", content);
            if (settled) {
                write(memoOf(file), stamp + digest);
            }
            return digest;
        }
    }

    /** Remembers the digest of a file that skep has just written. */
    void remember(Path file, String digest) throws IOException {
        write(memoOf(file), stamp(file) + digest);
    }

    private Path memoOf(Path file) throws IOException {
        return directory.resolve(Sha256.hex(file.toRealPath().toString()));
    }

    private static String stamp(Path file) throws IOException {
        return new TreeMap<>(Files.readAttributes(file, "unix:size,ino,lastModifiedTime,ctime")) + " ";
    }

    private static String read(Path memo) {
        try {
            return Files.readString(memo);
        } catch (IOException _) {
            return "";
        }
    }

    /** A partial write has the wrong length, and is ignored. */
    private void write(Path memo, String text) {
        try {
            Files.createDirectories(directory);
            Files.writeString(memo, text);
        } catch (IOException _) {
            // Only speed depends on it: the next run hashes the file again.
        }
    }
}
