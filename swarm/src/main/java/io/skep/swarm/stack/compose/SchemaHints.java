package io.skep.swarm.stack.compose;

import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Says what the author of an invalid Compose file probably meant. The hints quote no value, because it may be a
 * password.
 */
final class SchemaHints {
    /** Stands in a place for a name that the user chooses, or for an item of a list. */
    private static final String ANY = "*";

    private static final Map<String, String> SAMPLE_ITEMS = Map.of(
            "ports", "\"8080:80\"",
            "volumes", "./data:/data",
            "environment", "KEY=value",
            "labels", "KEY=value",
            "args", "KEY=value",
            "sysctls", "KEY=value",
            "extra_hosts", "HOST=ADDRESS");

    private final JsonNode schema;

    /** The keys that the schema allows in each place, such as {@code services, *, deploy}. */
    private final Map<List<String>, Set<String>> keysByPlace = new LinkedHashMap<>();

    SchemaHints(JsonNode schema) {
        this.schema = schema;
        collectKeys(schema, List.of());
    }

    private void collectKeys(JsonNode node, List<String> place) {
        if (node.has("$ref")) {
            collectKeys(schema.at(node.path("$ref").asString().substring(1)), place);
        }
        node.path("oneOf").forEach(form -> collectKeys(form, place));
        node.path("patternProperties").forEach(named -> collectKeys(named, append(place, ANY)));
        if (node.has("items")) {
            collectKeys(node.path("items"), append(place, ANY));
        }
        for (Map.Entry<String, JsonNode> property : node.path("properties").properties()) {
            keysByPlace.computeIfAbsent(place, _ -> new TreeSet<>()).add(property.getKey());
            collectKeys(property.getValue(), append(place, property.getKey()));
        }
    }

    /** Says how to write a number or a boolean as the string that a key needs. Quotes alone do not always give one. */
    static String asString(String key) {
        return switch (key) {
            case "delay",
                    "interval",
                    "monitor",
                    "pull_refresh_after",
                    "start_interval",
                    "start_period",
                    "stop_grace_period",
                    "timeout",
                    "window" -> "Add a unit, as in 30s or 5m";
            case "memory" -> "Add a unit, as in 512M";
            case "restart" -> "Write always, unless-stopped, on-failure or \"no\"";
            default -> "Put the value in quotes";
        };
    }

    /** Returns a hint for a key that the mapping at this path must not have. */
    Optional<String> forUnknownKey(List<String> path, String key, JsonNode mapping) {
        if (path.size() == 2 && keysAt(List.of()).contains(path.getLast()) && !isService(mapping)) {
            return Optional.of("\"" + path.getLast() + "\" belongs at the top level, without indentation.");
        }
        if (isKeyOfItsSection(path)
                && !isService(mapping)
                && NameSuggester.closest(key, keysAt(path)).isEmpty()) {
            return Optional.of(oneLevelDeeper(path));
        }
        if (isListItem(path) && mapping.size() == 1) {
            return NameSuggester.hint(key, keysAt(path)).or(() -> Optional.of(accidentalMapping(path, mapping)));
        }
        if (isService(mapping.path(key))) {
            return Optional.of("If \"" + key + "\" is a service, it belongs directly under services.");
        }
        return NameSuggester.hint(key, keysAt(path)).or(() -> rightPlace(path, key));
    }

    /** Returns a hint for a value that has none of the allowed types, which are those of JSON. */
    Optional<String> forWrongType(List<String> path, JsonNode value, List<String> allowed) {
        if (isListItem(path) && value.isObject() && allowed.contains("string")) {
            return Optional.of(accidentalMapping(path, value));
        }
        if (isKeyOfItsSection(path)) {
            return Optional.of(oneLevelDeeper(path));
        }
        if (allowed.contains("array") && !value.isNull()) {
            return Optional.of("Start each item on a line of its own, with a dash and a space: - "
                    + SAMPLE_ITEMS.getOrDefault(path.getLast(), "VALUE"));
        }
        if (allowed.contains("object") && !value.isNull()) {
            return Optional.of("Write each entry as \"KEY: value\", with a space after the colon and without a dash.");
        }
        return Optional.empty();
    }

    /** Returns whether a key of a service, a volume or the like stands where their names do. */
    private boolean isKeyOfItsSection(List<String> path) {
        return path.size() == 2 && keysAt(path).contains(path.getLast());
    }

    private static String oneLevelDeeper(List<String> path) {
        return belongs(path.getLast(), List.of(path.getFirst(), ANY), List.of());
    }

    private static String accidentalMapping(List<String> itemPath, JsonNode item) {
        String sample = SAMPLE_ITEMS.get(itemPath.get(itemPath.size() - 2));
        String cause = "A colon before a space makes the item a mapping. ";
        if (item.propertyNames().stream().anyMatch(key -> key.contains("="))) {
            return cause + "Put the whole item in quotes: - \"KEY=some: text\"";
        }
        return cause + (sample == null ? "Put the whole item in quotes." : "Write it as: - " + sample);
    }

    /** Names the nearest place that allows a key. */
    private Optional<String> rightPlace(List<String> path, String key) {
        return keysByPlace.entrySet().stream()
                .filter(place -> place.getValue().contains(key))
                .map(Map.Entry::getKey)
                .filter(place -> place.isEmpty() || path.isEmpty() || sharedLength(place, path) > 0)
                .min(Comparator.comparingInt(place -> place.size() - 2 * sharedLength(place, path)))
                .map(place -> belongs(key, place, path));
    }

    /** Draws the place if it is below a name that the path does not have, such as that of the service. */
    private static String belongs(String key, List<String> place, List<String> path) {
        String subject = "\"" + key + "\" belongs ";
        if (place.isEmpty()) {
            return subject + "at the top level, without indentation.";
        }
        int shared = sharedLength(place, path);
        List<String> named = new ArrayList<>(path.subList(0, shared));
        named.addAll(place.subList(shared, place.size()));
        if (!named.contains(ANY)) {
            return subject + "directly under " + String.join(".", named) + ".";
        }
        named.replaceAll(name -> name.equals(ANY) ? "NAME" : name);
        named.add(key);
        return IntStream.range(0, named.size())
                .mapToObj(depth -> "\n" + "  ".repeat(depth + 1) + named.get(depth) + ":")
                .collect(Collectors.joining(
                        "", subject + "inside one of the " + place.getFirst() + ", indented like this:", ""));
    }

    private List<String> keysAt(List<String> path) {
        return keysByPlace.entrySet().stream()
                .filter(place -> place.getKey().size() == path.size())
                .filter(place -> sharedLength(place.getKey(), path) == path.size())
                .flatMap(place -> place.getValue().stream())
                .toList();
    }

    private static int sharedLength(List<String> place, List<String> path) {
        int length = 0;
        while (length < Math.min(place.size(), path.size())
                && (place.get(length).equals(ANY) || place.get(length).equals(path.get(length)))) {
            length++;
        }
        return length;
    }

    private static boolean isService(JsonNode value) {
        return value.has("image") || value.has("build");
    }

    private static boolean isListItem(List<String> path) {
        return path.size() > 2 && path.getLast().matches("\\d+");
    }

    private static List<String> append(List<String> place, String key) {
        return Stream.concat(place.stream(), Stream.of(key)).toList();
    }
}
