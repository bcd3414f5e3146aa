package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codecs for attributes that are a list or a map in the topology, and a list with a different element format in the
 * Engine API.
 */
enum ListCodec implements FieldCodec {
    /** Host entries: {@code db:10.0.0.5} in the topology and {@code 10.0.0.5 db} in the API. */
    HOSTS,
    /** Process limits by name, written as {@code soft:hard}. */
    ULIMITS,
    /** Amounts of the generic resources that nodes advertise, by kind. */
    GENERIC,
    /** Spread preferences, in order of precedence. */
    SPREADS,
    /** Platforms such as {@code linux/amd64}. */
    PLATFORMS,
    /** Mount options. The API wraps each option in its own list. */
    OPTIONS;

    @Override
    public void write(Entries block, String name, ObjectNode document, String field) {
        ArrayNode list = EngineJson.array();
        List<String> items = Values.textsOf(block, name);
        JsonNode old = document.path(field);
        switch (this) {
            case HOSTS ->
                sorted(items).forEach(item -> {
                    String[] parts = splitPair(item, ":");
                    list.add(parts[1] + " " + parts[0]);
                });
            case ULIMITS ->
                Values.textMapOf(block, name)
                        .forEach((limit, amounts) -> add(list, old, Map.of("/Name", limit))
                                .put("Name", limit)
                                .put("Soft", Long.parseLong(splitPair(amounts, ":")[0]))
                                .put("Hard", Long.parseLong(splitPair(amounts, ":")[1])));
            case GENERIC ->
                Values.textMapOf(block, name)
                        .forEach((kind, amount) -> add(list, old, Map.of("/DiscreteResourceSpec/Kind", kind))
                                .withObjectProperty("DiscreteResourceSpec")
                                .put("Kind", kind)
                                .put("Value", Long.parseLong(amount)));
            case OPTIONS -> items.forEach(item -> list.addArray().add(item));
            case SPREADS ->
                items.forEach(item -> add(list, old, Map.of("/Spread/SpreadDescriptor", item))
                        .withObjectProperty("Spread")
                        .put("SpreadDescriptor", item));
            case PLATFORMS ->
                sorted(items)
                        .forEach(item -> add(
                                        list,
                                        old,
                                        Map.of(
                                                "/OS",
                                                splitPair(item, "/")[0],
                                                "/Architecture",
                                                splitPair(item, "/")[1]))
                                .put("Architecture", splitPair(item, "/")[1])
                                .put("OS", splitPair(item, "/")[0]));
        }
        DocumentWriter.putArray(document, field, list);
    }

    /** Adds an element that starts from the old one with these values, by their pointers. */
    private static ObjectNode add(ArrayNode list, JsonNode old, Map<String, String> key) {
        ObjectNode element = DocumentWriter.copyOfElement(
                old,
                each -> key.entrySet().stream()
                        .allMatch(part -> each.at(part.getKey()).asString("").equals(part.getValue())));
        list.add(element);
        return element;
    }

    @Override
    public Value read(JsonNode node, Entries reference, String name) {
        if (node.isMissingNode() && !reference.entries().containsKey(name)) {
            return Value.NOTHING;
        }
        List<String> texts = new ArrayList<>();
        SortedMap<String, Value> map = new TreeMap<>();
        for (JsonNode item : node) {
            switch (this) {
                case HOSTS -> {
                    String[] parts = splitPair(item.asString(""), " ");
                    texts.add(parts[1] + ":" + parts[0]);
                }
                case ULIMITS -> map.put(item.path("Name").asString(""), readLimit(item));
                case GENERIC -> {
                    JsonNode discrete = item.path("DiscreteResourceSpec");
                    if (discrete.isObject()) {
                        map.put(
                                discrete.path("Kind").asString(""),
                                Values.number(discrete.path("Value").asLong()));
                    }
                }
                case OPTIONS -> texts.add(item.path(0).asString(""));
                case SPREADS ->
                    texts.add(item.path("Spread").path("SpreadDescriptor").asString(""));
                case PLATFORMS ->
                    texts.add(item.path("OS").asString("") + "/"
                            + item.path("Architecture").asString(""));
            }
        }
        return switch (this) {
            case HOSTS, PLATFORMS -> Values.texts(sorted(texts));
            case SPREADS, OPTIONS -> Values.texts(texts);
            case ULIMITS, GENERIC -> new Entries(map);
        };
    }

    /** Shortens {@code soft:hard} to a single number if both limits are equal. */
    static String shortenLimit(String amounts) {
        String[] parts = splitPair(amounts, ":");
        return parts[0].equals(parts[1]) ? parts[0] : amounts;
    }

    private static Value readLimit(JsonNode limit) {
        return Values.text(shortenLimit(
                limit.path("Soft").asLong() + ":" + limit.path("Hard").asLong()));
    }

    /** Splits at the first separator. Returns the whole text twice if there is no separator. */
    private static String[] splitPair(String text, String separator) {
        int at = text.indexOf(separator);
        return at < 0 ? new String[] {text, text} : new String[] {text.substring(0, at), text.substring(at + 1)};
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }
}
