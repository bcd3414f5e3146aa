package io.skep.plans.core.encryption;

import java.util.Base64;
import java.util.Optional;

/** Decodes untrusted Base64 without throwing. */
final class Base64Decoder {

    private Base64Decoder() {}

    /** Returns the decoded bytes, or empty if the text is not valid Base64. */
    static Optional<byte[]> decode(String text) {
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
