package io.skep.drivers.google;

import io.skep.drivers.HostTag;
import io.skep.plans.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Converts arbitrary text into valid Compute Engine names and label values. Valid text is returned unchanged. Other
 * text is reduced to a readable prefix followed by a digest, which keeps different inputs distinct.
 */
final class GoogleNames {

    private static final int MAX_LENGTH = 63;
    private static final int DIGEST_LENGTH = 10;

    private GoogleNames() {}

    /** Returns the name of a host's instance. */
    static String instanceName(HostTag tag) {
        return name(tag.owner().topology() + "-" + tag.name());
    }

    /** Converts text into a resource name, which must be an RFC 1035 label. */
    static String name(String text) {
        return text.length() <= MAX_LENGTH && text.matches("[a-z](?:[-a-z0-9]*[a-z0-9])?")
                ? text
                : readablePrefix(text, MAX_LENGTH - DIGEST_LENGTH - 1) + "-" + digest(text);
    }

    /** Converts text into a label value. */
    static String label(String text) {
        return text.length() <= MAX_LENGTH && text.matches("[-_a-z0-9]*")
                ? text
                : readablePrefix(text, MAX_LENGTH - DIGEST_LENGTH - 1) + "-" + digest(text);
    }

    /**
     * Returns a recognizable abbreviation of the text with at most {@code length} characters. It starts with a letter
     * and ends with a letter or digit.
     */
    static String readablePrefix(String text, int length) {
        String sanitized =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^[^a-z]+", "");
        String truncated =
                sanitized.substring(0, Math.min(length, sanitized.length())).replaceFirst("-+$", "");
        return truncated.isEmpty() ? "x" : truncated;
    }

    /** Returns the first ten hexadecimal digits of the text's SHA-256 hash. */
    static String digest(String text) {
        return Digests.hex("SHA-256", text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_LENGTH);
    }
}
