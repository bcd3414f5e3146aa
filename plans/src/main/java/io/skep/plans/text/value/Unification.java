package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts values to a common type where the language requires one: for the branches of a conditional and the elements
 * of a list or map.
 *
 * <p>Strings take precedence over numbers and booleans. Null, unknown and sensitive values match every type. Lists of
 * equal length and objects with equal keys are unified position by position, and others by the common type of all their
 * elements. Collections whose elements have no common type stay unchanged.
 */
public final class Unification {

    private Unification() {}

    /** Converts the first value to the type it has in common with the other. Returns empty if there is none. */
    public static Optional<Value> unifyWith(Value value, Value other) {
        return unify(List.of(value, other)).map(List::getFirst);
    }

    /**
     * Converts the values to a common type, keeping their order. Returns empty if there is none. Numbers and booleans
     * unify with each other only if a string is present, and then become strings.
     */
    public static Optional<List<Value>> unify(List<Value> values) {
        List<Value> concrete =
                values.stream().filter(value -> !matchesAnyType(value)).toList();
        if (concrete.size() < 2) {
            return Optional.of(values);
        }
        if (concrete.stream().allMatch(Unification::isPrimitive)) {
            return unifyPrimitives(values, concrete);
        }
        if (concrete.stream().allMatch(value -> value instanceof Items || value instanceof Unique)) {
            return Optional.of(unifyLists(values, concrete));
        }
        if (concrete.stream().allMatch(Entries.class::isInstance)) {
            return Optional.of(unifyObjects(values));
        }
        return Optional.empty();
    }

    private static Optional<List<Value>> unifyPrimitives(List<Value> values, List<Value> concrete) {
        Class<?> first = concrete.getFirst().getClass();
        if (concrete.stream().allMatch(value -> value.getClass().equals(first))) {
            return Optional.of(values);
        }
        return concrete.stream().anyMatch(Text.class::isInstance)
                ? Optional.of(values.stream().map(Unification::asText).toList())
                : Optional.empty();
    }

    private static List<Value> unifyLists(List<Value> values, List<Value> concrete) {
        if (concrete.stream().anyMatch(Unique.class::isInstance)) {
            return values;
        }
        List<List<Value>> lists =
                concrete.stream().map(value -> ((Items) value).items()).toList();
        boolean sameSize = lists.stream().map(List::size).distinct().count() == 1;
        Optional<List<List<Value>>> unified = sameSize ? unifyColumns(lists) : unifyAllElements(lists);
        return unified.map(rows -> replaceConcrete(
                        values, rows.stream().<Value>map(Items::new).toList()))
                .orElse(values);
    }

    private static List<Value> unifyObjects(List<Value> values) {
        List<TreeMap<String, Value>> objects = values.stream()
                .filter(Entries.class::isInstance)
                .map(value -> new TreeMap<>(((Entries) value).entries()))
                .toList();
        boolean sameKeys = objects.stream().map(TreeMap::keySet).distinct().count() == 1;
        List<List<Value>> rows = objects.stream()
                .<List<Value>>map(object -> new ArrayList<>(object.values()))
                .toList();
        Optional<List<List<Value>>> unified = sameKeys ? unifyColumns(rows) : unifyAllElements(rows);
        if (unified.isEmpty()) {
            return values;
        }
        List<Value> rebuilt = new ArrayList<>();
        for (int index = 0; index < objects.size(); index++) {
            rebuilt.add(toEntries(
                    new TreeSet<>(objects.get(index).keySet()), unified.get().get(index)));
        }
        return replaceConcrete(values, rebuilt);
    }

    private static Entries toEntries(SortedSet<String> keys, List<Value> row) {
        TreeMap<String, Value> entries = new TreeMap<>();
        int next = 0;
        for (String key : keys) {
            entries.put(key, row.get(next));
            next++;
        }
        return new Entries(entries);
    }

    /** Unifies each column of rows that have equal length. */
    private static Optional<List<List<Value>>> unifyColumns(List<List<Value>> rows) {
        List<List<Value>> unified = new ArrayList<>();
        rows.forEach(_ -> unified.add(new ArrayList<>()));
        for (int index = 0; index < rows.getFirst().size(); index++) {
            int column = index;
            Optional<List<Value>> unifiedColumn =
                    unify(rows.stream().map(row -> row.get(column)).toList());
            if (unifiedColumn.isEmpty()) {
                return Optional.empty();
            }
            for (int row = 0; row < rows.size(); row++) {
                unified.get(row).add(unifiedColumn.get().get(row));
            }
        }
        return Optional.of(unified);
    }

    /** Unifies all elements of all rows to a single type. */
    private static Optional<List<List<Value>>> unifyAllElements(List<List<Value>> rows) {
        return unify(rows.stream().flatMap(List::stream).toList()).map(unified -> {
            List<List<Value>> split = new ArrayList<>();
            int from = 0;
            for (List<Value> row : rows) {
                split.add(unified.subList(from, from + row.size()));
                from += row.size();
            }
            return split;
        });
    }

    private static List<Value> replaceConcrete(List<Value> values, List<Value> unified) {
        List<Value> result = new ArrayList<>();
        int next = 0;
        for (Value value : values) {
            if (matchesAnyType(value)) {
                result.add(value);
            } else {
                result.add(unified.get(next));
                next++;
            }
        }
        return result;
    }

    private static Value asText(Value value) {
        return Conversions.toText(value).<Value>map(text -> text).orElse(value);
    }

    private static boolean isPrimitive(Value value) {
        return value instanceof Text || value instanceof Numeric || value instanceof Bool;
    }

    private static boolean matchesAnyType(Value value) {
        return value instanceof Nothing
                || value instanceof Value.Later
                || value instanceof Value.Secret
                || value instanceof Value.Masked;
    }
}
