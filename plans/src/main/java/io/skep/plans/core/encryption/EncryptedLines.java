package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Encrypts a journal line by line as it is written, and decrypts it as a whole. The stored form is a header followed by
 * one numbered record per line. A truncated last line is still truncated after decryption.
 */
public final class EncryptedLines {
    /** The placeholder for a line that cannot be decrypted. It is never a valid journal line. */
    private static final String UNREADABLE = "?";

    private final StateEncryption sealing;
    private final EncryptionContext place;
    private Optional<EncryptionEnvelope> envelope = Optional.empty();
    private long sealed;

    /** Creates an encryptor for one file, starting at its first line. */
    public EncryptedLines(StateEncryption sealing, EncryptionContext place) {
        this.sealing = sealing;
        this.place = place;
    }

    /** Returns the stored form of the next lines, each newline-terminated. Returns the input if encryption is off. */
    public synchronized String sealed(String lines) {
        if (!sealing.seals()) {
            return lines;
        }
        StringBuilder text = new StringBuilder();
        if (envelope.isEmpty()) {
            envelope = Optional.of(sealing.envelope(place));
            text.append(envelope.get().header()).append('\n');
        }
        EncryptionEnvelope own = envelope.get();
        lines.lines().forEach(line -> text.append(own.seal(++sealed, line)).append('\n'));
        return text.toString();
    }

    /**
     * Decrypts the stored form of a journal.
     *
     * @param strict whether a line that cannot be decrypted is an error; otherwise it is returned as a damaged line
     */
    public static byte[] opened(StateEncryption sealing, byte[] kept, String name, boolean strict) {
        String text = new String(kept, StandardCharsets.UTF_8);
        if (kept.length == 0 || (!StateEncryption.isSealed(text) && sealing.plain())) {
            return kept;
        }
        int end = text.indexOf('\n');
        if (end < 0) {
            return UNREADABLE.getBytes(StandardCharsets.UTF_8); // killed while writing the header
        }
        if (!StateEncryption.isSealed(text)) {
            sealing.refusePlain("journal", name);
        }
        EncryptionEnvelope envelope = sealing.envelope(text.substring(0, end), name);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        long number = 0;
        for (int start = end + 1; start < text.length(); start = end + 1) {
            end = text.indexOf('\n', start);
            if (end < 0) {
                lines.writeBytes(UNREADABLE.getBytes(StandardCharsets.UTF_8));
                break;
            }
            String line = opened(envelope, ++number, text.substring(start, end), name, strict);
            lines.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return lines.toByteArray();
    }

    private static String opened(EncryptionEnvelope envelope, long number, String line, String name, boolean strict) {
        try {
            return envelope.open(number, line, name);
        } catch (UserError changed) {
            if (strict) {
                throw changed;
            }
            return UNREADABLE;
        }
    }
}
