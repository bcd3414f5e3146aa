package io.skep.plans.core.encryption;

import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.SecretKey;

/**
 * The open seal of one file: its header, and what seals and opens its records. Made by {@link StateEncryption}. A record is bound to the whole
 * header and to its number, so that it opens nowhere else. Safe for any thread.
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

    /** The first line of the file; in clear, without line end. */
    public String header() {
        return header;
    }

    /** Where the file belongs, as its header says; true once a record has been opened. */
    public EncryptionContext place() {
        return place;
    }

    /** A record on one line, without line end. No two records of a file may have the same number. */
    public String seal(long number, String text) {
        byte[] sealed = AesGcm.seal(dataKey, text.getBytes(StandardCharsets.UTF_8), belongsTo(number));
        return Base64.getEncoder().encodeToString(sealed);
    }

    /** The record of a line; a changed or moved one is a {@link UserError} that names the file. */
    public String open(long number, String line, String file) {
        Optional<byte[]> clear = Base64Decoder.bytes(line).flatMap(bytes -> AesGcm.open(dataKey, bytes, belongsTo(number)));
        return new String(
                clear.orElseThrow(() ->
                        new UserError(file + " was changed or mixed up by somebody without the key: record " + number
                                + " does not belong where it stands. Nothing was changed. Restore it from a copy.")),
                StandardCharsets.UTF_8);
    }

    private String belongsTo(long number) {
        return header + "\n" + number;
    }
}
