package io.skep.plans.provider.protocol;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The schema of a provider's value at any depth: a whole resource, a nested block, an attribute or an element.
 *
 * <p>A value that conforms to it has the form of Terraform's JSON state, with {@link OpaqueValues#UNKNOWN} for what is not known
 * yet. An object omits its null attributes and a set is a sorted list, so equal values are {@code equals}. A dynamic value is an
 * object of its {@code type} and its {@code value}.
 *
 * @param elements the one schema of a collection's elements, or one for each element of a tuple
 */
public record ValueSchema(
        Shape shape,
        SortedMap<String, ValueSchema> attributes,
        List<ValueSchema> elements,
        Set<Trait> traits,
        String description) {
    public enum Shape {
        STRING,
        NUMBER,
        BOOL,
        DYNAMIC,
        LIST,
        SET,
        MAP,
        TUPLE,
        OBJECT
    }

    public enum Trait {
        REQUIRED,
        OPTIONAL,
        COMPUTED,
        SENSITIVE,
        WRITE_ONLY,
        /** It is written as a block. */
        BLOCK,
        /** A block that exists, with null attributes, even if it is not written. */
        GROUP,
        /** The attributes below it have traits of their own. */
        NESTED
    }

    /** Maps one attribute or element. */
    @FunctionalInterface
    public interface PartMapper {
        Value map(String key, ValueSchema schema, Value part);
    }

    public static ValueSchema object(Map<String, ValueSchema> attributes) {
        return new ValueSchema(Shape.OBJECT, new TreeMap<>(attributes), List.of(), Set.of(), "");
    }

    public static ValueSchema of(Shape shape, ValueSchema... elements) {
        return new ValueSchema(shape, Collections.emptySortedMap(), List.of(elements), Set.of(), "");
    }

    /** Parses a type in Terraform's JSON notation, such as {@code ["list", "string"]}. */
    public static ValueSchema ofType(Value type) {
        if (type instanceof Text(String name)) {
            return of(Shape.valueOf(name.toUpperCase(Locale.ROOT)));
        }
        Shape shape = ofType(part(type, "0")).shape();
        Value inner = part(type, "1");
        if (shape == Shape.OBJECT) {
            TreeMap<String, ValueSchema> attributes = new TreeMap<>();
            ((Entries) inner).entries().forEach((name, attribute) -> attributes.put(name, ofType(attribute)));
            return object(attributes);
        }
        List<Value> elements = shape == Shape.TUPLE ? ((Items) inner).items() : List.of(inner);
        return of(shape, elements.stream().map(ValueSchema::ofType).toArray(ValueSchema[]::new));
    }

    /** Returns a copy with more traits. */
    public ValueSchema with(Collection<Trait> more, String newDescription) {
        Set<Trait> all = EnumSet.noneOf(Trait.class);
        all.addAll(traits);
        all.addAll(more);
        return new ValueSchema(shape, attributes, elements, all, newDescription);
    }

    public ValueSchema with(Trait... more) {
        return with(List.of(more), description);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether only the provider sets the value. */
    public boolean isReadOnly() {
        return is(Trait.COMPUTED) && !is(Trait.OPTIONAL);
    }

    /** Returns the schema of an attribute, or of the element with this key or index. */
    public Optional<ValueSchema> part(String key) {
        return switch (shape) {
            case OBJECT -> Optional.ofNullable(attributes.get(key));
            case LIST, SET, MAP -> Optional.of(elements.getFirst());
            case TUPLE -> index(key, elements.size()).map(elements::get);
            case STRING, NUMBER, BOOL, DYNAMIC -> Optional.empty();
        };
    }

    /** Returns an attribute or element of a value. The parts of an unknown value are unknown, and missing ones are null. */
    public static Value part(Value value, String key) {
        if (value instanceof Items(List<Value> items)) {
            return index(key, items.size()).map(items::get).orElse(Value.NOTHING);
        }
        return value instanceof Entries entries ? entries.get(key) : value instanceof Later ? value : Value.NOTHING;
    }

    private static Optional<Integer> index(String key, int size) {
        boolean isNumber = !key.isEmpty() && key.length() < 10 && key.chars().allMatch(Character::isDigit);
        return isNumber ? Optional.of(Integer.parseInt(key)).filter(index -> index < size) : Optional.empty();
    }

    /** Returns the keys or indexes of a value's parts. An object has all of its attributes, also the null ones. */
    public List<String> keys(Value value) {
        if (value instanceof Items(List<Value> items)) {
            return IntStream.range(0, items.size())
                    .mapToObj(Integer::toString)
                    .filter(key -> part(key).isPresent())
                    .toList();
        }
        return value instanceof Entries(var entries) && (shape == Shape.OBJECT || shape == Shape.MAP)
                ? List.copyOf(shape == Shape.OBJECT ? attributes.keySet() : entries.keySet())
                : List.of();
    }

    /** Returns a value with each part mapped, in conforming form. A value without parts is returned as it is. */
    public Value map(Value value, PartMapper mapper) {
        if (value instanceof Items && !elements.isEmpty()) {
            return collect(keys(value).stream()
                    .map(key -> mapper.map(key, part(key).orElseThrow(), part(value, key)))
                    .toList());
        }
        if (!(value instanceof Entries) || (shape != Shape.OBJECT && shape != Shape.MAP)) {
            return value;
        }
        TreeMap<String, Value> parts = new TreeMap<>();
        keys(value).forEach(key -> parts.put(key, mapper.map(key, part(key).orElseThrow(), part(value, key))));
        return collect(parts);
    }

    /** Returns the list, set or tuple of these elements. */
    public Value collect(List<Value> items) {
        if (shape != Shape.SET || items.size() < 2) {
            return new Items(items);
        }
        // Two unknown elements may turn out to differ.
        Set<Value> seen = new HashSet<>();
        return new Items(items.stream()
                .filter(item -> OpaqueValues.containsUnknown(item) || seen.add(item))
                .map(item -> Map.entry(ValuePrinter.print(item), item))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList());
    }

    /** Returns the object or map of these parts. */
    public Value collect(SortedMap<String, Value> parts) {
        TreeMap<String, Value> kept = new TreeMap<>(parts);
        kept.values().removeIf(part -> shape == Shape.OBJECT && part instanceof Nothing);
        return new Entries(kept);
    }

    /** Returns the value of what is not set: null, except that blocks are empty. */
    public Value unset() {
        if (is(Trait.GROUP)) {
            return map(Entries.NONE, (_, part, _) -> part.unset());
        }
        if (!is(Trait.BLOCK) || shape == Shape.OBJECT) {
            return Value.NOTHING;
        }
        return shape == Shape.MAP ? Entries.NONE : new Items(List.of());
    }
}
