package io.skep.plans.state.keys;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Types;
import io.skep.plans.state.form.CheckedDocument;
import io.skep.plans.state.form.SecretDigest;
import io.skep.plans.state.form.StoredForm;
import io.skep.plans.state.seal.Place;
import io.skep.plans.state.seal.Sealing;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The generated keys of one state. A bundle has no unencrypted stored form.
 *
 * @param files file contents by path relative to the data directory, such as {@code keys/lab_ed25519}
 */
public record KeyBundle(String lineage, SortedMap<String, String> files) {
    private static final CheckedDocument DOCUMENT =
            new CheckedDocument("keys", List.of(), "Run `skep state rekey` on a machine that has the keys.");

    public KeyBundle {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Encrypts the bundle. */
    public byte[] encrypt(Sealing encryption) {
        if (!encryption.seals()) {
            throw new IllegalStateException("keys are never stored unencrypted");
        }
        return encryption.sealed(new Place(DOCUMENT.content(), lineage, 0), DOCUMENT.write(this, form()));
    }

    /** Decrypts a bundle. Fails with {@link UserError} if it is damaged, unencrypted, or encrypted with another key. */
    public static KeyBundle decrypt(byte[] bytes, String name, Sealing encryption) {
        if (!Sealing.isSealed(new String(bytes, StandardCharsets.UTF_8))) {
            throw new UserError(name + " is not encrypted, so skep did not write it.");
        }
        byte[] document = encryption.opened(DOCUMENT.content(), bytes, name);
        KeyBundle bundle = DOCUMENT.read(document, name, KeyBundle.class, form());
        if (!bundle.files.keySet().stream().allMatch(KeyDirectory::isKeyFile)) {
            throw new UserError(name + " lists a file outside the directories keys and tls.");
        }
        return bundle;
    }

    private static StoredForm form() {
        return new StoredForm(new SecretDigest(""), new Types(List.of()));
    }

    @Override
    public String toString() {
        return "KeyBundle" + files.keySet();
    }
}
