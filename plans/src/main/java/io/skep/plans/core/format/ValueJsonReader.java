package io.skep.plans.core.format;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Unique;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;

/**
 * Deserializes the JSON that {@link ValueJsonWriter} writes. Rejects any other JSON with a message that says what was
 * expected. Jackson limits the depth, to the same number of levels as in writing.
 */
final class ValueJsonReader<V extends Value> extends ValueDeserializer<V> {

    private final Class<V> type;

    ValueJsonReader(Class<V> type) {
        this.type = type;
    }

    @Override
    public V deserialize(JsonParser json, DeserializationContext context) {
        try {
            Value value = read(json.readValueAsTree());
            return type.isInstance(value)
                    ? type.cast(value)
                    : context.reportInputMismatch(type, "expected a value of type %s", type.getSimpleName());
        } catch (IllegalArgumentException e) {
            return context.reportInputMismatch(type, "%s", e.getMessage());
        }
    }

    @Override
    public V getNullValue(DeserializationContext context) {
        return type.isInstance(Value.NOTHING)
                ? type.cast(Value.NOTHING)
                : context.reportInputMismatch(type, "expected a value of type %s, not null", type.getSimpleName());
    }

    /**
     * Converts a JSON tree to a value.
     *
     * @throws IllegalArgumentException if the tree does not represent a value
     */
    static Value read(JsonNode node) {
        if (node.isString()) {
            return new Value.Text(node.stringValue());
        } else if (node.isNumber()) {
            return new Value.Numeric(node.decimalValue());
        } else if (node.isBoolean()) {
            return new Value.Bool(node.booleanValue());
        } else if (node.isNull()) {
            return Value.NOTHING;
        } else if (node.isArray()) {
            List<Value> items = new ArrayList<>();
            node.forEach(item -> items.add(read(item)));
            return new Value.Items(items);
        }
        require(node.isObject(), "a value cannot be written as " + node.getNodeType());
        String onlyKey = node.size() == 1 ? node.propertyNames().iterator().next() : "";
        JsonNode inner = node.path(onlyKey);
        return switch (onlyKey) {
            case "$set" -> readSet(inner);
            case "$later" -> readDeferred(inner);
            case "$secret" -> new Masked(readString(inner, "digest"), readSource(inner, 3));
            default -> readEntries(node);
        };
    }

    private static Entries readEntries(JsonNode node) {
        require(node.isObject(), "expected a map");
        TreeMap<String, Value> entries = new TreeMap<>();
        node.forEachEntry((key, inner) -> {
            require(!key.startsWith("$") || key.startsWith("$$"), "unknown value type: " + key);
            entries.put(key.startsWith("$") ? key.substring(1) : key, read(inner));
        });
        return new Entries(entries);
    }

    private static Unique readSet(JsonNode members) {
        require(members.isArray(), "$set must be a list");
        TreeSet<String> texts = new TreeSet<>();
        for (JsonNode member : members) {
            require(member.isString(), "$set must contain only strings");
            require(texts.add(member.stringValue()), "$set contains a duplicate string");
        }
        return new Unique(texts);
    }

    private static Later readDeferred(JsonNode node) {
        JsonNode list = node.path("origins");
        require(list.isArray(), "$later has no origins");
        TreeSet<Origin> origins = new TreeSet<>();
        for (JsonNode pair : list) {
            require(
                    pair.size() == 2 && pair.path(0).isString() && pair.path(1).isString(),
                    "$later has an invalid origin");
            origins.add(new Origin(pair.path(0).stringValue(), pair.path(1).stringValue()));
        }
        return new Later(readSource(node, 3), origins);
    }

    private static Source readSource(JsonNode node, int expectedKeyCount) {
        require(node.size() == expectedKeyCount, "$later or $secret has missing or unexpected keys");
        return new Source(readString(node, "expression"), readEntries(node.path("captured")));
    }

    private static String readString(JsonNode node, String key) {
        require(node.path(key).isString(), key + " must be a string");
        return node.path(key).stringValue();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
