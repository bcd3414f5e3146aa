package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Lists the parts of a map or a list, or copies it with its parts converted, replaced or left out. No method descends into the parts. */
public final class Parts {
    private Parts() {}

    /** Returns the elements of a list or the values of a map. Any other value has no parts. */
    public static Collection<Value> of(Value value) {
        if (value instanceof Entries(var entries)) {
            return entries.values();
        }
        return value instanceof Items(var items) ? items : List.of();
    }

    /** Converts a Java map by converting each of its values. */
    public static <T> Entries toEntries(Map<String, T> map, Function<T, Value> converter) {
        TreeMap<String, Value> entries = new TreeMap<>();
        map.forEach((key, part) -> entries.put(key, converter.apply(part)));
        return new Entries(entries);
    }

    /** Pairs each key with the value at the same index. Of equal keys, the last one counts. */
    public static Entries zip(List<String> keys, List<Value> values) {
        TreeMap<String, Value> entries = new TreeMap<>();
        for (int index = 0; index < keys.size(); index++) {
            entries.put(keys.get(index), values.get(index));
        }
        return new Entries(entries);
    }

    /** Replaces each value of a map by a function of its key and itself. */
    public static Entries mapEntries(Entries map, BiFunction<String, Value, Value> mapper) {
        TreeMap<String, Value> mapped = new TreeMap<>(map.entries());
        mapped.replaceAll(mapper);
        return new Entries(mapped);
    }

    /** Replaces each element of a list by a function of its index and itself. */
    public static Items mapItems(List<Value> items, BiFunction<Integer, Value, Value> mapper) {
        return new Items(IntStream.range(0, items.size())
                .mapToObj(index -> mapper.apply(index, items.get(index)))
                .toList());
    }

    /** Replaces each part of a map or list by a function of itself and the part of {@code other} at the same key or index, which is {@link Value#NOTHING} if there is none. Returns any other value unchanged. */
    public static Value mapAlong(Value value, Value other, BinaryOperator<Value> mapper) {
        if (value instanceof Entries map) {
            Entries others = other instanceof Entries found ? found : Entries.NONE;
            return mapEntries(map, (key, part) -> mapper.apply(part, others.get(key)));
        } else if (value instanceof Items(var items)) {
            List<Value> others = other instanceof Items(var found) ? found : List.of();
            return mapItems(
                    items,
                    (index, part) -> mapper.apply(part, index < others.size() ? others.get(index) : Value.NOTHING));
        }
        return value;
    }

    /** Leaves out the entries whose keys match. */
    public static Entries withoutKeys(Entries map, Predicate<String> isLeftOut) {
        TreeMap<String, Value> kept = new TreeMap<>(map.entries());
        kept.keySet().removeIf(isLeftOut);
        return new Entries(kept);
    }

    /** Leaves out the entries whose values match. */
    public static Entries withoutValues(Entries map, Predicate<Value> isLeftOut) {
        return withoutKeys(map, key -> isLeftOut.test(map.get(key)));
    }
}
