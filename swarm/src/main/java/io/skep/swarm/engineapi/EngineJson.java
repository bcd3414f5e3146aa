package io.skep.swarm.engineapi;

import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Parses and serializes the JSON trees of the Engine API. This is the only class that holds a mapper for them. */
public final class EngineJson {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private EngineJson() {}

    /** Returns a new empty object. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns a new empty array. */
    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    /**
     * Parses a document. Empty input yields a missing node.
     *
     * @throws IllegalArgumentException if the input is not JSON
     */
    public static JsonNode parse(byte[] bytes) {
        try {
            return bytes.length == 0 ? MissingNode.getInstance() : MAPPER.readTree(bytes);
        } catch (JacksonException e) {
            // The parser's message quotes the document, which may contain a secret.
            throw new IllegalArgumentException("not a JSON document", e);
        }
    }

    /** Parses a document like {@link #parse(byte[])}. */
    public static JsonNode parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Serializes a tree as compact JSON, preserving the order of keys. */
    public static String write(JsonNode node) {
        return MAPPER.writeValueAsString(node);
    }

    /** Returns whether two documents are equal, regardless of the Java types of their numbers. */
    public static boolean isEquivalent(JsonNode first, JsonNode second) {
        return first.equals(second) || parse(write(first)).equals(parse(write(second)));
    }
}
