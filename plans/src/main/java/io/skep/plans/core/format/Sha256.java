package io.skep.plans.core.format;

import io.skep.plans.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Computes SHA-256 digests in hexadecimal. */
public final class Sha256 {

    private Sha256() {}

    /** Returns the digest as 64 lowercase hex digits. */
    public static String hex(byte[] bytes) {
        return Digests.hex("SHA-256", bytes);
    }

    /** Returns the digest of text in UTF-8 as 64 lowercase hex digits. */
    public static String hex(String text) {
        return hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the digest of the rest of a stream as 64 lowercase hex digits. */
    public static String hex(InputStream in) throws IOException {
        return Digests.hex("SHA-256", in);
    }
}
