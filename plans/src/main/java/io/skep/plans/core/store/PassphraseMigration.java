package io.skep.plans.core.store;

import io.skep.plans.core.encryption.KeySource;
import io.skep.plans.core.encryption.Passphrase;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Opens the states of earlier releases, which treated a file's UTF-8 byte order mark as part of the passphrase. */
final class PassphraseMigration {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private PassphraseMigration() {}

    /**
     * Returns the key that encrypts, followed by its fallbacks. If the file has the mark, the passphrase with the mark
     * is a fallback. It is the only key if the passphrase is too short without the mark.
     */
    static List<KeySource> keysOf(String passphrase, byte[] file) {
        if (!new String(file, StandardCharsets.UTF_8).startsWith(BYTE_ORDER_MARK)) {
            return List.of(new Passphrase(passphrase));
        }
        KeySource withMark = new Passphrase(BYTE_ORDER_MARK + passphrase);
        return Passphrase.isLongEnough(passphrase) ? List.of(new Passphrase(passphrase), withMark) : List.of(withMark);
    }
}
