package io.skep.swarm.engineapi.document;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies attributes of a resource's spec into an Engine API JSON document. Each method takes the attribute's name and
 * the name of the JSON field. An absent attribute leaves the document unchanged.
 */
public final class DocumentWriter {

    private final Entries spec;
    private final ObjectNode document;

    public DocumentWriter(Entries spec, ObjectNode document) {
        this.spec = spec;
        this.document = document;
    }

    /** Writes a string attribute. */
    public DocumentWriter text(String name, String field) {
        Values.textOf(spec, name).ifPresent(text -> document.put(field, text));
        return this;
    }

    /** Writes an integer attribute. */
    public DocumentWriter number(String name, String field) {
        Values.longOf(spec, name).ifPresent(number -> document.put(field, number));
        return this;
    }

    /** Writes an attribute that is a number with a fraction. */
    public DocumentWriter decimal(String name, String field) {
        if (spec.get(name) instanceof Value.Numeric number) {
            document.put(field, number.number());
        }
        return this;
    }

    /** Writes a boolean attribute. False removes the field, because the engine omits false values. */
    public DocumentWriter bool(String name, String field) {
        Values.boolOf(spec, name).ifPresent(value -> {
            if (value) {
                document.put(field, true);
            } else {
                document.remove(field);
            }
        });
        return this;
    }

    /** Writes a duration attribute as nanoseconds. */
    public DocumentWriter nanos(String name, String field) {
        Durations.nanos(spec, name).ifPresent(nanos -> document.put(field, nanos));
        return this;
    }

    /** Writes an attribute that is a list of strings. */
    public DocumentWriter texts(String name, String field) {
        if (spec.entries().containsKey(name)) {
            putList(document, field, Values.textsOf(spec, name));
        }
        return this;
    }

    /** Writes an attribute that is a map of strings. */
    public DocumentWriter map(String name, String field) {
        if (spec.entries().containsKey(name)) {
            putMap(document, field, Values.textMapOf(spec, name));
        }
        return this;
    }

    /** Writes a nested block into the object in a field, unless the block is absent or empty. */
    public DocumentWriter block(String name, String field, Consumer<DocumentWriter> attributes) {
        Entries block = Values.entriesOf(spec, name);
        if (!block.entries().isEmpty()) {
            attributes.accept(new DocumentWriter(block, document.withObjectProperty(field)));
        }
        return this;
    }

    /**
     * Returns a copy of the first element of a list that matches, or an empty object. A list's new element starts from
     * it, and so keeps the fields that skep does not know.
     */
    public static ObjectNode copyOfElement(JsonNode list, Predicate<JsonNode> matches) {
        return list.valueStream()
                .filter(element -> element.isObject() && matches.test(element))
                .findFirst()
                .map(element -> (ObjectNode) element.deepCopy())
                .orElseGet(EngineJson::object);
    }

    /** Sets a field to an array. An empty array removes the field, because the engine omits empty lists. */
    public static void putArray(ObjectNode document, String field, ArrayNode items) {
        if (items.isEmpty()) {
            document.remove(field);
        } else {
            document.set(field, items);
        }
    }

    /** Sets a field to a list of strings, or removes it if the list is empty. */
    public static void putList(ObjectNode document, String field, List<String> texts) {
        ArrayNode list = EngineJson.array();
        texts.forEach(list::add);
        putArray(document, field, list);
    }

    /** Sets a field to a map of strings. An empty map removes the field, because the engine omits empty maps. */
    public static void putMap(ObjectNode document, String field, Map<String, String> texts) {
        if (texts.isEmpty()) {
            document.remove(field);
        } else {
            texts.forEach(document.putObject(field)::put);
        }
    }
}
