package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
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
        switch (this) {
            case HOSTS ->
                sorted(Values.textsOf(block, name)).forEach(each -> {
                    String[] sides = halves(each, ":");
                    list.add(sides[1] + " " + sides[0]);
                });
            case ULIMITS ->
                Values.textMapOf(block, name)
                        .forEach((limit, amounts) -> list.addObject()
                                .put("Name", limit)
                                .put("Soft", Long.parseLong(halves(amounts, ":")[0]))
                                .put("Hard", Long.parseLong(halves(amounts, ":")[1])));
            case GENERIC -> {
                Entries amounts = Values.entriesOf(block, name);
                for (String kind : amounts.entries().keySet()) {
                    list.addObject()
                            .putObject("DiscreteResourceSpec")
                            .put("Kind", kind)
                            .put("Value", Values.longOf(amounts, kind).orElse(0L));
                }
            }
            case OPTIONS ->
                Values.textsOf(block, name).forEach(each -> list.addArray().add(each));
            case SPREADS ->
                Values.textsOf(block, name)
                        .forEach(each -> list.addObject().putObject("Spread").put("SpreadDescriptor", each));
            case PLATFORMS ->
                sorted(Values.textsOf(block, name))
                        .forEach(each -> list.addObject()
                                .put("Architecture", halves(each, "/")[1])
                                .put("OS", halves(each, "/")[0]));
        }
        if (list.isEmpty()) {
            document.remove(field);
        } else {
            document.set(field, list);
        }
    }

    @Override
    public Value read(JsonNode node, Entries like, String name) {
        if (node.isMissingNode() && !like.entries().containsKey(name)) {
            return Value.NOTHING;
        }
        List<String> texts = new ArrayList<>();
        SortedMap<String, Value> map = new TreeMap<>();
        for (JsonNode each : node) {
            switch (this) {
                case HOSTS -> {
                    String[] sides = halves(each.asString(""), " ");
                    texts.add(sides[1] + ":" + sides[0]);
                }
                case ULIMITS -> map.put(each.path("Name").asString(""), limit(each));
                case GENERIC -> {
                    JsonNode discrete = each.path("DiscreteResourceSpec");
                    if (discrete.isObject()) {
                        map.put(
                                discrete.path("Kind").asString(""),
                                Values.number(discrete.path("Value").asLong()));
                    }
                }
                case OPTIONS -> texts.add(each.path(0).asString(""));
                case SPREADS ->
                    texts.add(each.path("Spread").path("SpreadDescriptor").asString(""));
                case PLATFORMS ->
                    texts.add(each.path("OS").asString("") + "/"
                            + each.path("Architecture").asString(""));
            }
        }
        return switch (this) {
            case HOSTS, PLATFORMS -> Values.texts(sorted(texts));
            case SPREADS, OPTIONS -> Values.texts(texts);
            case ULIMITS, GENERIC -> new Entries(map);
        };
    }

    /** Shortens {@code soft:hard} to a single number if both limits are equal. */
    static String shortest(String amounts) {
        String[] sides = halves(amounts, ":");
        return sides[0].equals(sides[1]) ? sides[0] : amounts;
    }

    private static Value limit(JsonNode limit) {
        return Values.text(
                shortest(limit.path("Soft").asLong() + ":" + limit.path("Hard").asLong()));
    }

    /** Splits at the first separator. Returns the whole text twice if there is no separator. */
    private static String[] halves(String text, String separator) {
        int at = text.indexOf(separator);
        return at < 0 ? new String[] {text, text} : new String[] {text.substring(0, at), text.substring(at + 1)};
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }
}
