package io.skep.plans.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes message digests. The algorithm must be one that every Java runtime has, such as MD5 or SHA-256. */
public final class Digests {
    private Digests() {}

    public static byte[] of(String algorithm, byte[] bytes) {
        return start(algorithm).digest(bytes);
    }

    /** Returns the digest in lowercase hex digits. */
    public static String hex(String algorithm, byte[] bytes) {
        return HexFormat.of().formatHex(of(algorithm, bytes));
    }

    /** Returns the digest of the rest of a stream in lowercase hex digits. */
    public static String hex(String algorithm, InputStream in) throws IOException {
        MessageDigest digest = start(algorithm);
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns an empty digest, for content that arrives in parts. */
    public static MessageDigest start(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
        }
    }
}
