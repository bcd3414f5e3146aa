package io.skep.plans.core.keys;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.ChecksummedDocument;
import io.skep.plans.core.format.FormatMigration;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The SSH and TLS keys that skep generated for one state, and its swarm's unlock key. A bundle is only ever stored encrypted.
 *
 * @param files file contents by path relative to the data directory, such as {@code keys/lab_ed25519}
 */
public record KeyBundle(String lineage, SortedMap<String, String> files) {
    private static final ChecksummedDocument DOCUMENT = new ChecksummedDocument(
            "keys",
            // Format 2 may have the swarm's unlock key, which a reader of format 1 would take for damage.
            List.of(FormatMigration.SAME_CONTENT),
            List.of(NextStep.manual("Go to a machine that has the keys."), NextStep.skep("state", "rekey")));

    public KeyBundle {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Encrypts the bundle. */
    public byte[] encrypt(StateEncryption encryption) {
        if (!encryption.isEnabled()) {
            throw new IllegalStateException("keys are never stored unencrypted");
        }
        return encryption.encrypt(
                new EncryptionContext(DOCUMENT.contentKey(), lineage, 0), DOCUMENT.write(this, json()));
    }

    /** Decrypts a bundle. Fails with {@link UserError} if it is damaged, unencrypted, or encrypted with another key. */
    public static KeyBundle decrypt(byte[] bytes, String name, StateEncryption encryption) {
        if (!StateEncryption.isEncrypted(new String(bytes, StandardCharsets.UTF_8))) {
            throw new UserError(name + " is not encrypted, so skep did not write it.");
        }
        byte[] document = encryption.decrypt(DOCUMENT.contentKey(), bytes, name);
        KeyBundle bundle = DOCUMENT.read(document, name, KeyBundle.class, json());
        if (!bundle.files.keySet().stream().allMatch(KeyDirectory::isKeyFile)) {
            throw new UserError(name + " lists a file outside the directories keys and tls.");
        }
        return bundle;
    }

    static StoredJson json() {
        return new StoredJson(new SecretDigest(""), new ResourceTypes(List.of()));
    }

    @Override
    public String toString() {
        return "KeyBundle" + files.keySet();
    }
}
