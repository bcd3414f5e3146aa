package io.skep.plans.core.encryption;

import java.util.Optional;
import javax.crypto.SecretKey;
import tools.jackson.databind.JsonNode;

/**
 * Provides the key that wraps (encrypts) the data key of each file. A key is derived or fetched at most once per
 * process.
 *
 * <p>Thread-safe.
 */
public sealed interface KeySource permits Passphrase, KeyProgram {

    /**
     * A wrapping key and the information that identifies it.
     *
     * @param description stored unencrypted beside the wrapped data key; never contains a secret
     */
    record WrappingKey(JsonNode description, SecretKey key) {}

    /** Returns the key for new files. */
    WrappingKey keyForWriting();

    /**
     * Returns the key for the description in a file's header, or empty if the description is for another kind of
     * source. The returned key may still be the wrong one.
     */
    Optional<SecretKey> keyForReading(JsonNode description);
}
