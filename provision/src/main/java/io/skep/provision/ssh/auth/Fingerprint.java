package io.skep.provision.ssh.auth;

import io.skep.plans.text.Digests;
import java.util.Base64;

/** Computes and compares SHA-256 fingerprints of public keys, in the format of {@code ssh-keygen -l}. */
final class Fingerprint {

    private Fingerprint() {}

    /** Returns the {@code SHA256:...} fingerprint of a key in wire format (RFC 4253, section 6.6). */
    static String of(byte[] blob) {
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(Digests.of("SHA-256", blob));
    }

    /** Returns whether two fingerprints are equal, ignoring the {@code SHA256:} prefix and base64 padding. */
    static boolean matches(String first, String second) {
        return normalize(first).equals(normalize(second));
    }

    private static String normalize(String fingerprint) {
        String text = fingerprint.strip();
        String digest = text.startsWith("SHA256:") ? text.substring("SHA256:".length()) : text;
        return digest.replace("=", "");
    }
}
