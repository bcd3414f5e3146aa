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

    private final StateEncryption encryption;
    private final EncryptionContext context;
    private Optional<EncryptionEnvelope> envelope = Optional.empty();
    private long recordCount;

    /** Creates an encryptor for one file, starting at its first line. */
    public EncryptedLines(StateEncryption encryption, EncryptionContext context) {
        this.encryption = encryption;
        this.context = context;
    }

    /** Returns the stored form of the next lines, each newline-terminated. Returns the input if encryption is off. */
    public synchronized String encrypt(String lines) {
        if (!encryption.isEnabled()) {
            return lines;
        }
        StringBuilder text = new StringBuilder();
        if (envelope.isEmpty()) {
            envelope = Optional.of(encryption.envelope(context));
            text.append(envelope.get().header()).append('\n');
        }
        EncryptionEnvelope currentEnvelope = envelope.get();
        lines.lines()
                .forEach(line -> text.append(currentEnvelope.encrypt(++recordCount, line))
                        .append('\n'));
        return text.toString();
    }

    /**
     * Decrypts the stored form of a journal.
     *
     * @param strict whether a line that cannot be decrypted is an error; otherwise it is returned as a damaged line
     */
    public static byte[] decrypt(StateEncryption encryption, byte[] stored, String name, boolean strict) {
        String text = new String(stored, StandardCharsets.UTF_8);
        if (stored.length == 0 || (!StateEncryption.isEncrypted(text) && encryption.allowsPlaintext())) {
            return stored;
        }
        int end = text.indexOf('\n');
        if (end < 0) {
            return UNREADABLE.getBytes(StandardCharsets.UTF_8); // killed while writing the header
        }
        if (!StateEncryption.isEncrypted(text)) {
            encryption.requirePlaintextAllowed("journal", name);
        }
        EncryptionEnvelope envelope = encryption.envelope(text.substring(0, end), name);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        long number = 0;
        for (int start = end + 1; start < text.length(); start = end + 1) {
            end = text.indexOf('\n', start);
            if (end < 0) {
                lines.writeBytes(UNREADABLE.getBytes(StandardCharsets.UTF_8));
                break;
            }
            String line = decryptLine(envelope, ++number, text.substring(start, end), name, strict);
            lines.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return lines.toByteArray();
    }

    private static String decryptLine(
            EncryptionEnvelope envelope, long number, String line, String name, boolean strict) {
        try {
            return envelope.decrypt(number, line, name);
        } catch (UserError e) {
            if (strict) {
                throw e;
            }
            return UNREADABLE;
        }
    }
}
