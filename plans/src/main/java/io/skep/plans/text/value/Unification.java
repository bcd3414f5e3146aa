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
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Converts values to a common type where the language requires one: for the branches of a conditional and the elements
 * of a list or map.
 *
 * <p>Strings take precedence over numbers and booleans. Null and sensitive values match every type. An unknown value counts by its {@link Outline}, and a part whose
 * conversion depends on one becomes {@link OpaqueValues#UNKNOWN}. Lists of
 * equal length and objects with equal keys are unified position by position, and others by the common type of all their
 * elements. Collections whose elements have no common type stay unchanged.
 */
public final class Unification {

    private static final Text ANY_TEXT = new Text("");

    private Unification() {}

    /** Converts the first value to the type it has in common with the other. Returns empty if there is none. */
    public static Optional<Value> unifyWith(Value value, Value other) {
        return other instanceof Nothing
                ? Optional.of(value)
                : unify(List.of(value, other)).map(List::getFirst);
    }

    /**
     * Converts the values to a common type, keeping their order. Returns empty if there is none. Numbers and booleans
     * unify with each other only if a string is present, and then become strings.
     */
    public static Optional<List<Value>> unify(List<Value> values) {
        Optional<List<Value>> known = unifyKnown(values);
        if (known.isEmpty() || values.size() < 2 || values.stream().noneMatch(OpaqueValues::containsUnknown)) {
            return known;
        }
        // What is not certain stands for a string, the only type to which anything is converted.
        List<Value> least = unifyExamples(values, _ -> Value.NOTHING);
        List<Value> most = unifyExamples(values, outline -> outline.planned() ? Value.NOTHING : ANY_TEXT);
        List<Value> fromNumbers = unifyExamples(values, _ -> Numeric.of(0));
        boolean open = values.stream()
                        .flatMap(OpaqueValues::leaves)
                        .filter(Unification::mayGetType)
                        .count()
                > 1;
        return Optional.of(IntStream.range(0, values.size())
                .mapToObj(index ->
                        converted(values.get(index), least.get(index), most.get(index), fromNumbers.get(index), open))
                .toList());
    }

    private static boolean mayGetType(Value value) {
        return value instanceof Value.Later later
                && !later.outline().hasType()
                && !later.outline().planned();
    }

    /** A mismatch is left to be reported once the values are known. */
    private static List<Value> unifyExamples(List<Value> values, Function<Outline, Value> untyped) {
        List<Value> examples =
                values.stream().map(value -> example(value, untyped)).toList();
        return unifyKnown(examples).orElse(examples);
    }

    private static Value example(Value value, Function<Outline, Value> untyped) {
        if (value instanceof Value.Later(var _, var _, Outline outline)) {
            return outline.hasType() ? example(outline.withUnknownParts(), untyped) : untyped.apply(outline);
        }
        return OpaqueValues.mapElements(value, part -> example(part, untyped));
    }

    /**
     * Returns a value with {@link OpaqueValues#UNKNOWN} for each part whose conversion has to wait for the type of another.
     *
     * @param fromNumber what it becomes if every value of uncertain type is a number
     * @param open whether several values may still get a type
     */
    private static Value converted(Value value, Value least, Value most, Value fromNumber, boolean open) {
        if (value instanceof Value.Later later) {
            Outline outline = later.outline();
            Value own = example(value, _ -> Value.NOTHING);
            if (outline.hasType() ? !own.equals(least) : fromNumber instanceof Text) {
                return convertedLike(later, withoutTexts(outline.hasType() ? least : fromNumber));
            }
            return (outline.hasType() ? own.equals(most) : !(open && mayGetType(value)))
                    ? value
                    : OpaqueValues.UNKNOWN.with(new Outline(Value.NOTHING, outline.notNull(), outline.planned()));
        } else if (value instanceof Items(var items)) {
            return Parts.mapItems(
                    items,
                    (index, element) ->
                            converted(element, item(least, index), item(most, index), item(fromNumber, index), open));
        } else if (value instanceof Entries entries) {
            return Parts.mapEntries(
                    entries,
                    (key, part) -> converted(
                            part,
                            ((Entries) least).get(key),
                            ((Entries) most).get(key),
                            ((Entries) fromNumber).get(key),
                            open));
        }
        return least.equals(most) || least instanceof Text ? least : OpaqueValues.UNKNOWN;
    }

    private static Value item(Value list, int index) {
        return ((Items) list).items().get(index);
    }

    /** The result captures nothing but the value, so that a long list of such values stays small. */
    private static Value convertedLike(Value.Later value, Value example) {
        Outline outline =
                new Outline(example, value.outline().notNull(), value.outline().planned());
        return value.origins().isEmpty()
                ? outline.unknown()
                : new Value.Later(
                        new Value.Source(
                                "true ? value : like",
                                Entries.NONE.with("value", value).with("like", example)),
                        value.origins(),
                        outline);
    }

    private static Value withoutTexts(Value example) {
        return example instanceof Text ? ANY_TEXT : OpaqueValues.mapElements(example, Unification::withoutTexts);
    }

    private static Optional<List<Value>> unifyKnown(List<Value> values) {
        List<Value> concrete =
                values.stream().filter(value -> !matchesAnyType(value)).toList();
        if (concrete.size() < 2) {
            return Optional.of(values);
        }
        if (concrete.stream().allMatch(Unification::isPrimitive)) {
            return unifyPrimitives(values, concrete);
        }
        if (concrete.stream().allMatch(value -> value instanceof Items || value instanceof Unique)) {
            return Optional.of(
                    concrete.stream().anyMatch(Unique.class::isInstance) ? values : unifyElements(values, concrete));
        }
        if (concrete.stream().allMatch(Entries.class::isInstance)) {
            return Optional.of(unifyElements(values, concrete));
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

    private static List<Value> unifyElements(List<Value> values, List<Value> concrete) {
        List<List<Value>> rows = concrete.stream().map(Outline::elements).toList();
        boolean sameKeys = concrete.stream().map(Outline::keys).distinct().count() == 1;
        return (sameKeys ? unifyColumns(rows) : unifyAllElements(rows))
                .map(unified -> IntStream.range(0, concrete.size())
                        .mapToObj(index -> Outline.withElements(concrete.get(index), unified.get(index)))
                        .toList())
                .map(rebuilt -> replaceConcrete(values, rebuilt))
                .orElse(values);
    }

    /** Unifies each column of rows that have equal length. */
    private static Optional<List<List<Value>>> unifyColumns(List<List<Value>> rows) {
        List<List<Value>> unified = new ArrayList<>();
        rows.forEach(_ -> unified.add(new ArrayList<>()));
        for (int index = 0; index < rows.getFirst().size(); index++) {
            int column = index;
            Optional<List<Value>> unifiedColumn =
                    unifyKnown(rows.stream().map(row -> row.get(column)).toList());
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
        return unifyKnown(rows.stream().flatMap(List::stream).toList()).map(unified -> {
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
