package io.skep.plans.core.diff;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Compares the desired spec of a resource with its observed state, attribute by attribute in name order.
 *
 * <ul>
 * <li>An attribute that is neither desired nor stored is unmanaged and ignored.
 * <li>An attribute that is stored but no longer desired differs as long as it is observed.
 * <li>An empty list or map equals an absent one.
 * <li>If every attribute of a repeated block forces replacement, so does a change in the number of blocks.
 * <li>Unknown values always differ.
 * <li>Parts that are secret on either side are secret in the result.
 * </ul>
 */
public final class Differ {
    private final ValueEquality equality;

    public Differ(SecretDigest digests) {
        this.equality = new ValueEquality(digests);
    }

    /**
     * Returns the differences of one resource. {@code stored} is the previously applied spec, or {@link Entries#NONE}
     * if there is none.
     */
    public List<Difference> differences(Schema schema, Entries desired, Entries stored, Entries observed) {
        List<Difference> differences = new ArrayList<>();
        diffAttributes(
                "",
                schema,
                new ComparedValues(withoutNotes(desired), withoutNotes(stored), observed),
                false,
                differences);
        differences.removeIf(difference -> difference.path().equals(ClearSecrets.ATTRIBUTE)
                || difference.path().equals(ResourceState.DECLARED_BY));
        return differences;
    }

    private static Entries withoutNotes(Entries spec) {
        return spec.with(ResourceState.OUTSIDE_VALUES, Value.NOTHING);
    }

    /** Returns whether two values differ. A secret equals its content and its digest. */
    public boolean differ(Value desired, Value stored) {
        return !equality.areEqual(new Type.Anything(), desired, stored);
    }

    /** The desired, stored and observed values at one path. */
    private record ComparedValues(Value desired, Value stored, Value observed) {
        ComparedValues at(String key) {
            return new ComparedValues(
                    asEntries(desired).get(key),
                    asEntries(stored).get(key),
                    observedPart(asEntries(Values.revealed(observed)).get(key)));
        }

        ComparedValues at(int index) {
            return new ComparedValues(
                    item(desired, index), item(stored, index), observedPart(item(Values.revealed(observed), index)));
        }

        /** A list of blocks that holds a secret is masked as a whole, and so is each part of it. */
        private Value observedPart(Value part) {
            return observed instanceof Value.Secret secret && !isAbsent(part) && !(part instanceof Value.Secret)
                    ? new Value.Secret(part, secret.source())
                    : part;
        }

        /** Returns the keys that skep manages now or managed before. */
        TreeSet<String> managedKeys() {
            TreeSet<String> keys = new TreeSet<>(asEntries(desired).entries().keySet());
            keys.addAll(asEntries(stored).entries().keySet());
            return keys;
        }

        TreeSet<String> allKeys() {
            TreeSet<String> keys = managedKeys();
            keys.addAll(asEntries(Values.revealed(observed)).entries().keySet());
            return keys;
        }
    }

    private void diffAttributes(
            String path,
            Schema schema,
            ComparedValues values,
            boolean forcesReplacement,
            List<Difference> differences) {
        for (String key : values.managedKeys()) {
            String childPath = path.isEmpty() ? key : path + "." + key;
            schema.block(key)
                    .ifPresentOrElse(
                            block -> diffBlock(childPath, block, values.at(key), forcesReplacement, differences),
                            () -> diffAttribute(
                                    childPath, schema, key, values.at(key), forcesReplacement, differences));
        }
    }

    private void diffAttribute(
            String path,
            Schema schema,
            String key,
            ComparedValues values,
            boolean forcesReplacement,
            List<Difference> differences) {
        schema.attribute(key)
                .ifPresentOrElse(
                        attribute -> diffValue(
                                path, attribute.type(), values, forcesReplacement || attribute.replaces(), differences),
                        () -> diffValue(path, new Type.Anything(), values, forcesReplacement, differences));
    }

    private void diffBlock(
            String path, Nested block, ComparedValues values, boolean forcesReplacement, List<Difference> differences) {
        if (!block.labelled().isEmpty()) {
            for (String label : values.managedKeys()) {
                Schema inner = block.labelled().schema(label).orElse(Schema.EMPTY);
                diffAttributes(path + "." + label, inner, values.at(label), forcesReplacement, differences);
            }
        } else if (!block.repeated()) {
            diffAttributes(path, block.schema(), values, forcesReplacement, differences);
        } else if (size(values.desired) == size(Values.revealed(values.observed))) {
            for (int index = 0; index < size(values.desired); index++) {
                diffAttributes(
                        path + "[" + index + "]", block.schema(), values.at(index), forcesReplacement, differences);
            }
        } else if (!(values.desired instanceof Nothing) || !isAbsent(values.stored)) {
            List<Attribute> inner = block.schema().attributes();
            boolean allForceReplacement = !inner.isEmpty() && inner.stream().allMatch(Attribute::replaces);
            differences.add(difference(path, values, forcesReplacement || allForceReplacement));
        }
    }

    private void diffValue(
            String path, Type type, ComparedValues values, boolean forcesReplacement, List<Difference> differences) {
        if (values.desired instanceof Nothing && isAbsent(values.stored)) {
            return;
        }
        boolean expectsMap =
                values.desired instanceof Entries || (isAbsent(values.desired) && values.stored instanceof Entries);
        boolean maskedWithItsBlock = values.desired instanceof Entries
                && !OpaqueValues.isSecret(values.stored)
                && Values.revealed(values.observed) instanceof Entries;
        if (expectsMap && (maskedWithItsBlock || values.observed instanceof Entries || isAbsent(values.observed))) {
            diffMap(path, type, values, forcesReplacement, differences);
        } else if (isSensitiveMapWithForeignKeys(type, values)) {
            Entries observed = asEntries(Values.revealed(values.observed));
            if (!asEntries(Values.revealed(values.desired)).entries().entrySet().stream()
                    .allMatch(entry ->
                            equality.areEqual(new Type.Anything(), entry.getValue(), observed.get(entry.getKey())))) {
                differences.add(difference(path + "[\"...\"]", values, forcesReplacement));
            }
        } else if (!equality.areEqual(type, values.desired, values.observed)) {
            differences.add(difference(path, values, forcesReplacement));
        }
    }

    /**
     * Returns whether a shared map is or was sensitive as a whole, and has keys that skep may not have set. Its stored keys
     * are unknown, so only the desired ones can be compared.
     */
    private boolean isSensitiveMapWithForeignKeys(Type type, ComparedValues values) {
        return type instanceof Type.MapOf(var _, boolean shared)
                && shared
                && (OpaqueValues.isSecret(values.desired) || OpaqueValues.isSecret(values.stored))
                && !OpaqueValues.isUnknown(values.desired)
                && !asEntries(Values.revealed(values.desired))
                        .entries()
                        .keySet()
                        .containsAll(asEntries(Values.revealed(values.observed))
                                .entries()
                                .keySet())
                && !equality.areEqual(type, values.stored, values.observed);
    }

    private void diffMap(
            String path, Type type, ComparedValues values, boolean forcesReplacement, List<Difference> differences) {
        boolean shared = type instanceof Type.MapOf(var _, boolean allowsOtherKeys) && allowsOtherKeys;
        Type element = type instanceof Type.MapOf(Type child, var _) ? child : new Type.Anything();
        for (String key : shared ? values.managedKeys() : values.allKeys()) {
            String child = path + "[\"" + key + "\"]";
            ComparedValues entry = values.at(key);
            if (isAbsent(entry.desired) && !isAbsent(entry.observed)) {
                differences.add(difference(child, entry, forcesReplacement));
            } else {
                diffValue(child, element, entry, forcesReplacement, differences);
            }
        }
    }

    private static Difference difference(String path, ComparedValues values, boolean forcesReplacement) {
        Value before = SecretMasking.mask(values.observed, values.desired, values.stored);
        return new Difference(path, before, values.desired, forcesReplacement);
    }

    /** Returns whether a value is null or an empty collection. */
    static boolean isAbsent(Value value) {
        return switch (value) {
            case Nothing _ -> true;
            case Items(var items) -> items.isEmpty();
            case Unique(var members) -> members.isEmpty();
            case Entries(var entries) -> entries.isEmpty();
            case Value.Text _, Value.Numeric _, Value.Bool _, Later _, Value.Secret _, Value.Masked _ -> false;
        };
    }

    static Entries asEntries(Value value) {
        return value instanceof Entries entries ? entries : Entries.NONE;
    }

    private static int size(Value value) {
        return value instanceof Items(var items) ? items.size() : 0;
    }

    private static Value item(Value value, int index) {
        return value instanceof Items(var items) && index < items.size() ? items.get(index) : Value.NOTHING;
    }
}
