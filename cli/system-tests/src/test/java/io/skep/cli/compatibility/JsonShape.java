package io.skep.cli.compatibility;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/** Describes JSON output by the path and type of each value, such as {@code .nodes[].name string}. */
final class JsonShape {
    private JsonShape() {}

    /** Describes one document or a stream of messages. A message's paths start with its {@code type}. */
    static SortedSet<String> of(String output) {
        SortedSet<String> shape = new TreeSet<>();
        documents(output).forEach(document -> add(shape, document.path("type").asString(""), document));
        return shape;
    }

    static List<JsonNode> documents(String output) {
        try (MappingIterator<JsonNode> documents = JsonMapper.shared()
                .readerFor(JsonNode.class)
                .readValues(JsonMapper.shared().createParser(output))) {
            return documents.readAll();
        }
    }

    /**
     * Returns whether {@code shape} contains a released line. A key that was null in the release may now have any type.
     */
    static boolean has(Set<String> shape, String line) {
        if (line.endsWith(" null")) {
            String path = line.substring(0, line.length() - "null".length());
            return shape.stream().anyMatch(each -> each.startsWith(path));
        }
        return shape.contains(line);
    }

    private static void add(Set<String> shape, String path, JsonNode value) {
        shape.add(
                (path.isEmpty() ? "." : path) + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        if (value.isArray()) {
            value.forEach(element -> add(shape, path + "[]", element));
        } else {
            value.properties().forEach(entry -> add(shape, path + "." + entry.getKey(), entry.getValue()));
        }
    }
}
