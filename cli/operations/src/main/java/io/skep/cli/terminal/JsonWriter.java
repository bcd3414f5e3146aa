package io.skep.cli.terminal;

import io.skep.plans.resource.Address;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Serializes maps, collections, strings, numbers, booleans and null as one line of JSON. Addresses and instants become
 * strings, a constant its name in lower case, and an empty optional null. Fields keep their insertion order.
 */
public final class JsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonWriter() {}

    /** Returns an empty object that keeps insertion order. {@link Fields#map} returns its fields. */
    public static Fields object() {
        return new Fields(new LinkedHashMap<>());
    }

    /** A mutable JSON object that is built one field at a time. */
    public record Fields(Map<String, @Nullable Object> map) {

        /** Adds a field. The value must be a Fields or something that {@link JsonWriter} serializes. */
        public Fields with(String name, @Nullable Object value) {
            map.put(name, value);
            return this;
        }

        /** Adds an array with the JSON form of each item. */
        public <T> Fields withEach(String name, Collection<T> items, Function<T, ?> toJson) {
            return with(name, items.stream().map(toJson).toList());
        }

        /** Adds a field if the condition is true. */
        public Fields withIf(boolean condition, String name, @Nullable Object value) {
            return condition ? with(name, value) : this;
        }

        /** Adds a field if there is a value. */
        public Fields withIfPresent(String name, Optional<?> value) {
            return withIf(value.isPresent(), name, value);
        }

        /** Adds an array unless it is empty. */
        public Fields withIfAny(String name, Collection<?> items) {
            return withIf(!items.isEmpty(), name, items);
        }

        /** Like {@link #withEach}, unless there are no items. */
        public <T> Fields withIfAny(String name, Collection<T> items, Function<T, ?> toJson) {
            return items.isEmpty() ? this : withEach(name, items, toJson);
        }
    }

    /** Returns the value as JSON, without a trailing newline. */
    public static String toJson(@Nullable Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(generator, value);
        }
        return text.toString();
    }

    private static void write(JsonGenerator generator, @Nullable Object value) {
        switch (value) {
            case null -> generator.writeNull();
            case Fields(var map) -> write(generator, map);
            case Map<?, ?> map -> {
                generator.writeStartObject();
                map.forEach((name, element) -> {
                    generator.writeName(String.valueOf(name));
                    write(generator, element);
                });
                generator.writeEndObject();
            }
            case Collection<?> list -> {
                generator.writeStartArray();
                list.forEach(element -> write(generator, element));
                generator.writeEndArray();
            }
            case Optional<?> optional -> write(generator, optional.orElse(null));
            case Address _, Instant _ -> generator.writeString(value.toString());
            case Enum<?> constant -> generator.writeString(constant.name().toLowerCase(Locale.ROOT));
            case String text -> generator.writeString(text);
            case Boolean bool -> generator.writeBoolean(bool);
            case Integer number -> generator.writeNumber(number);
            case Long number -> generator.writeNumber(number);
            case BigDecimal number -> generator.writeNumber(new BigDecimal(number.toPlainString()));
            default -> throw new IllegalArgumentException("cannot serialize " + value.getClass() + " as JSON");
        }
    }
}
