package io.skep.drivers.google;

import io.skep.drivers.HostTag;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Any text within Google's narrow alphabets. A text that fits stays as it is; of any other the readable part is kept, and a digest after it keeps
 * different texts apart.
 */
final class GoogleNames {

    private static final int LONGEST = 63;
    private static final int DIGEST = 10;

    private GoogleNames() {}

    /** The name of a host's instance. */
    static String of(HostTag tag) {
        return name(tag.owner().topology() + "-" + tag.name());
    }

    /** A resource's name: RFC 1035's label. */
    static String name(String text) {
        return text.length() <= LONGEST && text.matches("[a-z](?:[-a-z0-9]*[a-z0-9])?")
                ? text
                : readable(text, LONGEST - DIGEST - 1) + "-" + digest(text);
    }

    /** A label's value. */
    static String label(String text) {
        return text.length() <= LONGEST && text.matches("[-_a-z0-9]*")
                ? text
                : readable(text, LONGEST - DIGEST - 1) + "-" + digest(text);
    }

    /** At most so many characters that tell people which text it was; begins with a letter and ends with none but letters and digits. */
    static String readable(String text, int length) {
        String plain =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("^[^a-z]+", "");
        String cut = plain.substring(0, Math.min(length, plain.length())).replaceFirst("-+$", "");
        return cut.isEmpty() ? "x" : cut;
    }

    /** Ten hexadecimal digits that stand for a text. */
    static String digest(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, DIGEST);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }
}
