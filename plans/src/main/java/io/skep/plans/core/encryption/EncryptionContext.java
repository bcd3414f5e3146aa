package io.skep.plans.core.encryption;

/**
 * Identifies the file that encrypted records belong to. A record decrypts only in its own context, so it cannot be
 * moved to another file, state or serial.
 *
 * @param kind {@code state}, {@code journal}, {@code plan}, {@code run} or {@code keys}
 * @param lineage the lineage of the state
 * @param serial the serial of the state, of the journal's apply, or of the state that the plan was created for
 */
public record EncryptionContext(String kind, String lineage, long serial) {}
