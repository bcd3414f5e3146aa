package io.skep.plans.schema;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads a spec, or a resource's outputs, into a record. The component {@code dataRoot} holds the field {@code data_root}.
 *
 * <p>A component is a {@code String}, {@code boolean}, {@code int}, {@code long}, {@code Duration}, enum or record, or an
 * {@code Optional}, {@code List} or {@code Map} of these. If a field is unset or has the wrong type, its component gets the
 * first of these that exists: the schema's default, the component's {@link Default}, or the type's empty value (empty,
 * false, zero or the enum's first constant).
 *
 * <p>A component's type says whether the field may be unknown. A {@link MaybeKnown}, {@link PartlyKnown} or {@link Value}
 * component accepts an unknown field. An {@link Entries} component must be known itself, but may contain unknown values. With
 * any other type, an unknown field causes an {@link UnknownFieldException}. A secret that is read from a state also counts as
 * unknown.
 *
 * <p>For example, {@code record Tls(int port, MaybeKnown<String> name)} reads a {@code tls} block. Its name may be unknown
 * at plan time, but its port may not.
 *
 * <p>The record holds secrets in plaintext, so it must be neither stored nor printed.
 */
public final class SpecReader<T extends Record> {

    /**
     * The value to use for an unset field whose schema has no default. Use it where the schema must
     * not have one, because an unset field means that skep does not manage the setting.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Default {
        String value();
    }

    /** The field's name, if it does not follow from the component's. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Named {
        String value();
    }

    /**
     * Converts a value to one Java type, or returns empty if it cannot. Adds each unknown value
     * that it skips to the {@link Reading}.
     */
    @FunctionalInterface
    private interface Converter {
        Optional<?> convert(Value value, Reading reading);
    }

    /**
     * The progress of one read.
     *
     * @param field the field that is being read
     * @param unknown collects the unknown values that their components do not accept
     * @param isStrict whether to collect those values; if false, they are treated as unset
     */
    private record Reading(String field, List<UnknownField> unknown, boolean isStrict) {
        Reading(String field) {
            this(field, new ArrayList<>(), /* isStrict= */ true);
        }
    }

    /** How to read one Java type, and the value of a component of that type if its field is unset. */
    private record Conversion(Converter converter, Object empty) {
        /** Returns a conversion that has no result for an unknown value. */
        static Conversion ofKnown(Converter converter, Object empty) {
            return new Conversion(
                    (value, reading) -> {
                        if (!OpaqueValues.isUnknown(Values.revealed(value))) {
                            return converter.convert(value, reading);
                        } else if (reading.isStrict()) {
                            reading.unknown().add(new UnknownField(reading.field(), value));
                        }
                        return Optional.empty();
                    },
                    empty);
        }

        static Conversion ofScalar(Function<Value, Optional<?>> convert, Object empty) {
            return ofKnown((value, _) -> convert.apply(value), empty);
        }

        Object convertOrElse(Value value, Reading reading, Object otherwise) {
            Optional<?> converted = converter.convert(value, reading);
            return converted.isPresent() ? converted.get() : otherwise;
        }

        /** Converts an element of a list or map, which is left out if a part of it is unknown. */
        Optional<?> convertIfFullyKnown(Value value, Reading reading) {
            int before = reading.unknown().size();
            return converter
                    .convert(value, reading)
                    .filter(_ -> reading.unknown().size() == before);
        }
    }

    /** How to read one record component. It gets {@code otherwise} if its field is unset or has the schema's default. */
    private record Component(String field, Conversion conversion, Value schemaDefault, Object otherwise) {
        Object read(Entries values, Reading outer) {
            Value value = values.get(field);
            // This holds for most fields.
            if (value instanceof Value.Nothing || value.equals(schemaDefault)) {
                return otherwise;
            }
            return conversion.convertOrElse(value, new Reading(field, outer.unknown(), outer.isStrict()), otherwise);
        }
    }

    private final ReadSpecs<T> known = new ReadSpecs<>();
    private final Constructor<T> constructor;
    private final List<Component> components = new ArrayList<>();

    private SpecReader(Class<T> type, Optional<Schema> schema) {
        List<Class<?>> parameters = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            parameters.add(component.getType());
            components.add(component(component, schema));
        }
        try {
            constructor = type.getDeclaredConstructor(parameters.toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " has no canonical constructor", e);
        }
        constructor.setAccessible(true);
    }

    /** Returns a reader that takes defaults from the schema, and refuses a component that names none of its fields. */
    public static <T extends Record> SpecReader<T> of(Class<T> type, Schema schema) {
        return new SpecReader<>(type, Optional.of(schema));
    }

    /** Returns a reader for values that have no schema, such as outputs. */
    public static <T extends Record> SpecReader<T> of(Class<T> type) {
        return new SpecReader<>(type, Optional.empty());
    }

    /**
     * Returns the record of these values.
     *
     * @throws UnknownFieldException if a field is unknown and its component does not allow that
     */
    public T read(Entries values) {
        return known.get(values, this::readStrictly);
    }

    private T readStrictly(Entries values) {
        Reading reading = new Reading(/* field= */ "");
        Object[] arguments = arguments(values, reading);
        if (!reading.unknown().isEmpty()) {
            throw new UnknownFieldException(reading.unknown());
        }
        return construct(arguments);
    }

    /**
     * Reads the values as if their unknown parts were unset. Use the result only to check or
     * describe a plan, and only if apply later reads the same record again with all values known.
     * {@code KnownPartsTest} lists the callers.
     */
    public T readKnownParts(Entries values) {
        return construct(arguments(values, new Reading(/* field= */ "", List.of(), /* isStrict= */ false)));
    }

    private Object[] arguments(Entries values, Reading outer) {
        Object[] arguments = new Object[components.size()];
        for (int index = 0; index < arguments.length; index++) {
            arguments[index] = components.get(index).read(values, outer);
        }
        return arguments;
    }

    private T construct(Object[] arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Component component(RecordComponent component, Optional<Schema> schema) {
        Named named = component.getAnnotation(Named.class);
        String field = named == null ? snakeCase(component.getName()) : named.value();
        Optional<Attribute> attribute = schema.flatMap(fields -> fields.attribute(field));
        Optional<Nested> block = schema.flatMap(fields -> fields.block(field));
        if (schema.isPresent() && attribute.isEmpty() && block.isEmpty()) {
            throw new IllegalArgumentException(component.getDeclaringRecord() + ": the schema has no field " + field);
        }
        Conversion conversion = conversion(component.getGenericType(), block.map(Nested::schema));
        Default fallback = component.getAnnotation(Default.class);
        Reading reading = new Reading(field);
        Object otherwise = fallback == null
                ? conversion.empty()
                : conversion
                        .converter()
                        .convert(Values.text(fallback.value()), reading)
                        .orElseThrow();
        Value schemaDefault = attribute.map(Attribute::defaultValue).orElse(Value.NOTHING);
        return new Component(
                field, conversion, schemaDefault, conversion.convertOrElse(schemaDefault, reading, otherwise));
    }

    private static String snakeCase(String name) {
        StringBuilder snake = new StringBuilder();
        for (int index = 0; index < name.length(); index++) {
            char letter = name.charAt(index);
            snake.append(Character.isUpperCase(letter) ? "_" : "").append(Character.toLowerCase(letter));
        }
        return snake.toString();
    }

    private static Conversion conversion(java.lang.reflect.Type type, Optional<Schema> schema) {
        if (type instanceof ParameterizedType generic) {
            java.lang.reflect.Type[] arguments = generic.getActualTypeArguments();
            return container((Class<?>) generic.getRawType(), conversion(arguments[arguments.length - 1], schema));
        }
        Class<?> plain = (Class<?>) type;
        if (plain == Value.class) {
            return new Conversion(
                    (value, _) -> Optional.of(value).filter(set -> !set.equals(Value.NOTHING)), Value.NOTHING);
        } else if (plain == Entries.class) {
            return Conversion.ofScalar(SpecReader::entries, Entries.NONE);
        } else if (plain.isRecord()) {
            SpecReader<?> nested = new SpecReader<>(plain.asSubclass(Record.class), schema);
            return Conversion.ofKnown(
                    (value, reading) -> entries(value).map(block -> nested.construct(nested.arguments(block, reading))),
                    nested.read(Entries.NONE));
        }
        return scalar(plain);
    }

    @SuppressWarnings("OptionalMapToOptional") // The outer Optional says whether the conversion succeeded.
    private static Conversion container(Class<?> type, Conversion element) {
        if (type == Optional.class) {
            return new Conversion(
                    (value, reading) ->
                            element.converter().convert(value, reading).map(Optional::of),
                    Optional.empty());
        } else if (type == MaybeKnown.class) {
            return new Conversion(
                    (value, reading) -> maybeKnown(value, reading.field(), element), new MaybeKnown.Unset<>());
        } else if (type == PartlyKnown.class) {
            return new Conversion(
                    (value, reading) -> partlyKnown(value, reading.field(), element),
                    new PartlyKnown<>(element.empty(), List.of()));
        } else if (type == List.class) {
            return Conversion.ofKnown(
                    (value, reading) -> items(value).map(items -> list(items, element, reading)), List.of());
        } else if (type == Map.class || type == SortedMap.class) {
            return Conversion.ofKnown(
                    (value, reading) -> entries(value).map(entries -> map(entries, element, reading)),
                    Collections.emptySortedMap());
        }
        throw new IllegalArgumentException("a spec cannot hold a " + type);
    }

    private static Optional<?> maybeKnown(Value value, String field, Conversion content) {
        Reading reading = new Reading(field);
        Optional<?> converted = content.converter().convert(value, reading);
        return reading.unknown().isEmpty()
                ? converted.map(MaybeKnown.Known::new)
                : Optional.of(new MaybeKnown.Unknown<>(List.copyOf(reading.unknown())));
    }

    private static Optional<?> partlyKnown(Value value, String field, Conversion collection) {
        Reading reading = new Reading(field);
        Optional<?> converted = collection.converter().convert(value, reading);
        if (converted.isEmpty() && reading.unknown().isEmpty()) {
            return Optional.empty();
        }
        Object known = converted.isPresent() ? converted.get() : collection.empty();
        return Optional.of(new PartlyKnown<>(known, List.copyOf(reading.unknown())));
    }

    private static Conversion scalar(Class<?> type) {
        if (type == String.class) {
            return Conversion.ofScalar(SpecReader::text, "");
        } else if (type == boolean.class || type == Boolean.class) {
            return Conversion.ofScalar(
                    value -> text(value)
                            .filter(List.of("true", "false")::contains)
                            .map(Boolean::valueOf),
                    false);
        } else if (type == long.class || type == Long.class) {
            return Conversion.ofScalar(SpecReader::whole, 0L);
        } else if (type == int.class || type == Integer.class) {
            return Conversion.ofScalar(
                    value -> whole(value).map(number -> Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE)), 0);
        } else if (type == Duration.class) {
            return Conversion.ofScalar(
                    value -> text(value).flatMap(DurationSyntax::nanoseconds).map(Duration::ofNanos), Duration.ZERO);
        } else if (type.isEnum()) {
            Map<String, Object> constants = new TreeMap<>();
            for (Object constant : type.getEnumConstants()) {
                constants.put(((Enum<?>) constant).name().toLowerCase(Locale.ROOT), constant);
            }
            return Conversion.ofScalar(
                    value -> text(value).map(word -> constants.get(word.replace('-', '_'))),
                    type.getEnumConstants()[0]);
        }
        throw new IllegalArgumentException("a spec cannot hold a " + type);
    }

    private static Optional<String> text(Value value) {
        return switch (Values.revealed(value)) {
            case Value.Text(String text) -> Optional.of(text);
            case Value.Numeric number -> Optional.of(number.plain());
            case Value.Bool(boolean truth) -> Optional.of(Boolean.toString(truth));
            default -> Optional.empty();
        };
    }

    private static Optional<Long> whole(Value value) {
        try {
            return text(value).map(Long::valueOf);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Optional<Entries> entries(Value value) {
        return Values.revealed(value) instanceof Entries entries ? Optional.of(entries) : Optional.empty();
    }

    private static Optional<List<? extends Value>> items(Value value) {
        return switch (Values.revealed(value)) {
            case Value.Items(List<Value> items) -> Optional.of(items);
            case Value.Unique(var members) ->
                Optional.of(members.stream().map(Values::text).toList());
            default -> Optional.empty();
        };
    }

    private static List<Object> list(List<? extends Value> items, Conversion element, Reading reading) {
        List<Object> list = new ArrayList<>();
        items.forEach(item -> element.convertIfFullyKnown(item, reading).ifPresent(list::add));
        return Collections.unmodifiableList(list);
    }

    private static SortedMap<String, Object> map(Entries entries, Conversion element, Reading reading) {
        SortedMap<String, Object> map = new TreeMap<>();
        entries.entries()
                .forEach((key, value) ->
                        element.convertIfFullyKnown(value, reading).ifPresent(item -> map.put(key, item)));
        return Collections.unmodifiableSortedMap(map);
    }
}
