package io.skep.plans.core.diff;

import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.model.secret.MountedFilesMigration;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import java.util.List;

/**
 * Marks observed values as secret wherever the desired or stored value is secret. A host returns such values in
 * plaintext, and they must reach neither a plan nor the user.
 */
public final class SecretMasking {
    /** The source of a secret that was observed rather than computed. It has no expression to evaluate. */
    private static final Value.Source OBSERVED_SOURCE = new Value.Source("", Entries.NONE);

    private SecretMasking() {}

    /**
     * Returns the observed values with every part that is secret in {@code desired} or {@code stored} marked as secret.
     */
    public static Entries mask(Entries observed, Entries desired, Entries stored) {
        if (!FutureSecrets.isOrWillBeSecret(desired) && !OpaqueValues.containsSecret(stored)) {
            return observed;
        }
        Entries masked = Parts.mapEntries(observed, (key, value) -> mask(value, desired.get(key), stored.get(key)));
        // A file's earlier content may be under the other attribute, because only one version is text.
        return MountedFiles.pathIn(desired).isPresent() ? maskContent(masked) : masked;
    }

    /** Returns the values of a resource that the topology does not declare, without what may be a mounted file. */
    public static Entries maskUndeclared(Address address, Entries values) {
        return MountedFilesMigration.mayBeInClear(address, values) ? maskContent(values) : values;
    }

    /** Returns the values of a config with its content marked as secret. */
    public static Entries maskContent(Entries config) {
        Entries masked = config;
        for (String attribute : List.of(MountedFiles.TEXT, MountedFiles.BINARY)) {
            if (config.get(attribute) instanceof Value.Text content) {
                masked = masked.with(attribute, asSecret(content));
            }
        }
        return masked;
    }

    /**
     * Masks a single value. A list that contains a secret is masked as a whole, because its elements may have moved.
     */
    static Value mask(Value observed, Value desired, Value stored) {
        if (Differ.isAbsent(observed)) {
            return observed;
        } else if (observed instanceof Entries entries
                && !OpaqueValues.isSecret(desired)
                && !(desired instanceof Value.Later && FutureSecrets.isOrWillBeSecret(desired))
                && !OpaqueValues.isSecret(stored)) {
            return mask(entries, Differ.asEntries(desired), Differ.asEntries(stored));
        }
        return FutureSecrets.isOrWillBeSecret(desired) || OpaqueValues.containsSecret(stored)
                ? asSecret(observed)
                : observed;
    }

    private static Value asSecret(Value observed) {
        return OpaqueValues.isSecret(observed) ? observed : new Secret(observed, OBSERVED_SOURCE);
    }

    /** Marks the parts of a stored value that are in clear where the desired value, which may be only a digest, is secret. */
    public static Value markExposed(Value stored, Value desired) {
        if (stored instanceof Entries entries && desired instanceof Entries others) {
            return Parts.mapEntries(entries, (key, value) -> markExposed(value, others.get(key)));
        }
        return OpaqueValues.containsSecret(desired)
                        && !OpaqueValues.texts(desired)
                                .toList()
                                .containsAll(OpaqueValues.texts(stored).toList())
                ? asSecret(stored)
                : stored;
    }

    /** Returns whether a stored value holds in clear what is sensitive at the same place in the desired one. */
    public static boolean exposes(Value stored, Value desired) {
        if (stored instanceof Entries entries && desired instanceof Entries(var others)) {
            return others.entrySet().stream().anyMatch(other -> exposes(entries.get(other.getKey()), other.getValue()));
        }
        List<String> inClear = OpaqueValues.texts(stored).toList();
        List<String> meantToBe = OpaqueValues.texts(desired).toList();
        return OpaqueValues.leaves(desired)
                .anyMatch(part -> part instanceof Secret secret
                        && OpaqueValues.hiddenTexts(secret)
                                .anyMatch(text -> inClear.contains(text) && !meantToBe.contains(text)));
    }
}
