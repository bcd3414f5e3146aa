package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.SecretKey;

/**
 * The header and data key of one encrypted file, created by {@link StateEncryption}. Each record is bound to the entire
 * header and to its record number, so it cannot be decrypted in any other position.
 *
 * <p>Thread-safe.
 */
public final class EncryptionEnvelope {
    private final String header;
    private final EncryptionContext place;
    private final SecretKey dataKey;

    EncryptionEnvelope(String header, EncryptionContext place, SecretKey dataKey) {
        this.header = header;
        this.place = place;
        this.dataKey = dataKey;
    }

    /** Returns the first line of the file, which is unencrypted, without a line terminator. */
    public String header() {
        return header;
    }

    /** Returns the context that the header declares. It can be trusted once a record has been decrypted. */
    public EncryptionContext place() {
        return place;
    }

    /** Encrypts a record as one line without a line terminator. Record numbers must be unique within a file. */
    public String seal(long number, String text) {
        byte[] sealed = AesGcm.seal(dataKey, text.getBytes(StandardCharsets.UTF_8), belongsTo(number));
        return Base64.getEncoder().encodeToString(sealed);
    }

    /**
     * Decrypts a record.
     *
     * @throws UserError naming the file, if the record was modified or moved
     */
    public String open(long number, String line, String file) {
        Optional<byte[]> clear = Base64Decoder.bytes(line).flatMap(bytes -> AesGcm.open(dataKey, bytes, belongsTo(number)));
        return new String(
                clear.orElseThrow(() ->
                        new UserError(file + " was modified without the encryption key: record " + number + " was changed or moved. Nothing was changed. Restore the file from a backup.")),
                StandardCharsets.UTF_8);
    }

    private String belongsTo(long number) {
        return header + "\n" + number;
    }
}
