package io.skep.swarm.engineapi.document;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Collects values read from an Engine API document under the attribute names of the spec. Not thread-safe. */
public final class ObservedValues {

    private final TreeMap<String, Value> values = new TreeMap<>();

    /** Adds a value unless it is absent. */
    public ObservedValues put(String name, Value value) {
        if (!(value instanceof Value.Nothing)) {
            values.put(name, value);
        }
        return this;
    }

    /** Adds a string if the node holds a non-empty one. */
    public ObservedValues text(String name, JsonNode node) {
        if (node.isString() && !node.asString().isEmpty()) {
            values.put(name, new Text(node.asString()));
        }
        return this;
    }

    /** Adds an integer if the node holds a number. */
    public ObservedValues number(String name, JsonNode node) {
        if (node.isNumber()) {
            values.put(name, Values.number(node.asLong()));
        }
        return this;
    }

    /** Adds a boolean. A missing node counts as false. */
    public ObservedValues bool(String name, JsonNode node) {
        values.put(name, Values.bool(node.asBoolean(false)));
        return this;
    }

    /**
     * Adds a duration if the node holds nanoseconds. If {@code reference} has an equal duration, its notation is used.
     */
    public ObservedValues nanos(String name, JsonNode node, Entries reference) {
        if (node.isNumber()) {
            values.put(name, Durations.toValue(node.asLong(), reference, name));
        }
        return this;
    }

    /** Adds a list of strings. A missing node counts as an empty list. */
    public ObservedValues texts(String name, JsonNode node) {
        values.put(name, Values.texts(texts(node)));
        return this;
    }

    /** Adds a map of strings. A missing node counts as an empty map. */
    public ObservedValues map(String name, JsonNode node) {
        values.put(name, toEntries(node));
        return this;
    }

    /** Adds a nested block unless it is empty. */
    public ObservedValues block(String name, ObservedValues nested) {
        if (!nested.values.isEmpty()) {
            values.put(name, nested.entries());
        }
        return this;
    }

    /** Adds a repeated block. */
    public ObservedValues blocks(String name, List<Entries> nested) {
        values.put(name, new Items(List.copyOf(nested)));
        return this;
    }

    /** Returns the collected values. */
    public Entries entries() {
        return new Entries(values);
    }

    /** Returns the strings in a JSON array. */
    public static List<String> texts(JsonNode node) {
        List<String> texts = new ArrayList<>();
        node.forEach(item -> texts.add(item.asString("")));
        return texts;
    }

    private static Entries toEntries(JsonNode node) {
        TreeMap<String, Value> entries = new TreeMap<>();
        node.properties()
                .forEach(property -> entries.put(
                        property.getKey(), new Text(property.getValue().asString(""))));
        return new Entries(entries);
    }
}
