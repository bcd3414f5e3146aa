package io.skep.provision.bundle;

import io.skep.plans.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;

/**
 * The size and checksum of a file, computed by streaming it without holding it in memory.
 *
 * @param sha256 the checksum, as 64 lowercase hex digits
 */
public record FileDigest(long size, String sha256) {

    /** Computes the digest of a file. */
    public static FileDigest of(Path file) throws IOException {
        return copyAndDigest(file, OutputStream.nullOutputStream());
    }

    /** Copies a file to a stream and returns its digest. */
    static FileDigest copyAndDigest(Path file, OutputStream out) throws IOException {
        try (InputStream content = Files.newInputStream(file);
                DigestInputStream digest = new DigestInputStream(content, Digests.start("SHA-256"))) {
            long size = digest.transferTo(out);
            return new FileDigest(
                    size, HexFormat.of().formatHex(digest.getMessageDigest().digest()));
        }
    }
}
