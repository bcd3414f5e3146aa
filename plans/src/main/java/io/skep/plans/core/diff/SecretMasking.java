package io.skep.plans.core.diff;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import java.util.Collection;
import java.util.TreeMap;

/**
 * Marks observed values as secret wherever the desired or stored value is secret. A host returns such values in
 * plaintext, and they must reach neither a plan nor the user.
 */
public final class SecretMasking {
    /** The source of a secret that was observed rather than computed. It has no expression to evaluate. */
    private static final Value.Source SEEN = new Value.Source("", Entries.NONE);

    private SecretMasking() {}

    /**
     * Returns the observed values with every part that is secret in {@code desired} or {@code stored} marked as secret.
     */
    public static Entries over(Entries seen, Entries wanted, Entries recorded) {
        if (!holdsSecret(wanted) && !holdsSecret(recorded)) {
            return seen;
        }
        TreeMap<String, Value> covered = new TreeMap<>();
        seen.entries().forEach((key, value) -> covered.put(key, over(value, wanted.get(key), recorded.get(key))));
        return new Entries(covered);
    }

    /**
     * Masks a single value. A list that contains a secret is masked as a whole, because its elements may have moved.
     */
    static Value over(Value seen, Value wanted, Value recorded) {
        if (Differ.absent(seen)) {
            return seen;
        } else if (seen instanceof Entries entries && !isSecret(wanted) && !isSecret(recorded)) {
            return over(entries, Differ.entries(wanted), Differ.entries(recorded));
        }
        return holdsSecret(wanted) || holdsSecret(recorded) ? covered(seen) : seen;
    }

    /** Returns whether a value is or contains a secret. */
    static boolean holdsSecret(Value value) {
        return switch (value) {
            case Secret _, Masked _ -> true;
            case Items(var items) -> anyHoldsSecret(items);
            case Entries(var entries) -> anyHoldsSecret(entries.values());
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Unique _, Value.Later _ -> false;
        };
    }

    private static boolean anyHoldsSecret(Collection<Value> values) {
        for (Value value : values) {
            if (holdsSecret(value)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSecret(Value value) {
        return value instanceof Secret || value instanceof Masked;
    }

    private static Value covered(Value seen) {
        return isSecret(seen) ? seen : new Secret(seen, SEEN);
    }
}
