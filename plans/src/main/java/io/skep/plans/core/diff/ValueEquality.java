package io.skep.plans.core.diff;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether a desired and an observed value are equal. Secrets are compared by content, or by digest if the
 * content is unavailable.
 */
final class ValueEquality {
    private static final Type SET = new Type.ListOf(new Type.Text(), false);

    private final SecretDigest digests;

    ValueEquality(SecretDigest digests) {
        this.digests = digests;
    }

    boolean areEqual(Type type, Value desired, Value observed) {
        if (Differ.isAbsent(desired) || Differ.isAbsent(observed)) {
            return isEmpty(desired) && isEmpty(observed);
        } else if (desired instanceof Masked || observed instanceof Masked) {
            return digests.of(Values.revealed(desired)).equals(digests.of(Values.revealed(observed)));
        }
        Value revealed = Values.revealed(observed);
        return switch (desired) {
            case Secret(Value inner, var _) -> areEqual(type, inner, revealed);
            case Entries entries -> revealed instanceof Entries other && entriesEqual(type, entries, other);
            case Items(var items) -> itemsEqual(type, items, revealed);
            case Unique _ -> itemsEqual(SET, asList(desired), revealed);
            case Value.Later _ -> false;
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Masked _ -> desired.equals(revealed);
        };
    }

    /** A sensitive list or map may be empty too. */
    private boolean isEmpty(Value value) {
        return value instanceof Masked(String digest, var _)
                ? Stream.of(Value.NOTHING, Entries.NONE, new Items(List.of()))
                        .map(digests::of)
                        .anyMatch(digest::equals)
                : Differ.isAbsent(Values.revealed(value));
    }

    private boolean entriesEqual(Type type, Entries desired, Entries observed) {
        Type element = type instanceof Type.MapOf(Type inner, var _) ? inner : new Type.Anything();
        TreeSet<String> keys = new TreeSet<>(desired.entries().keySet());
        keys.addAll(observed.entries().keySet());
        return keys.stream().allMatch(key -> areEqual(element, desired.get(key), observed.get(key)));
    }

    private boolean itemsEqual(Type type, List<Value> desired, Value observed) {
        if (!(observed instanceof Items || observed instanceof Unique)
                || asList(observed).size() != desired.size()) {
            return false;
        }
        boolean ordered = observed instanceof Items
                && !(type instanceof Type.ListOf(var _, boolean orderMatters) && !orderMatters);
        Type element = type instanceof Type.ListOf(Type inner, var _) ? inner : new Type.Anything();
        List<Value> unmatched = new ArrayList<>(asList(observed));
        for (Value item : desired) {
            int index = 0;
            int end = ordered ? 1 : unmatched.size();
            while (index < end && !areEqual(element, item, unmatched.get(index))) {
                index++;
            }
            if (index == end) {
                return false;
            }
            unmatched.remove(index);
        }
        return true;
    }

    private static List<Value> asList(Value value) {
        return Conversions.toList(value).orElse(List.of());
    }
}
