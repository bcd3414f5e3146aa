package io.skep.provision.engine.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts between {@link Value}s and the JSON that engines read and print. */
public final class JsonValues {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonValues() {}

    /** Parses a JSON object into entries. Returns no entries if the text is not a JSON object. */
    public static Entries parseEntries(String text) {
        return parseObject(text)
                .map(JsonValues::fromJson)
                .map(Entries.class::cast)
                .orElse(Entries.NONE);
    }

    /** Parses a JSON object. Returns empty if the text is not a JSON object. */
    public static Optional<ObjectNode> parseObject(String text) {
        try {
            return MAPPER.readTree(text) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Returns the object as pretty-printed UTF-8 with a trailing newline. */
    public static byte[] toBytes(ObjectNode object) {
        return (MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(object) + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    public static ObjectNode empty() {
        return NODES.objectNode();
    }

    /** Converts a fully known value to JSON. Secrets are converted to their plaintext. */
    public static JsonNode toJson(Value value) {
        return switch (value) {
            case Value.Text(String text) -> NODES.stringNode(text);
            case Value.Numeric number ->
                number.whole().isPresent()
                        ? integerNode(number.whole().getAsLong())
                        : NODES.numberNode(number.number());
            case Value.Bool(boolean bool) -> NODES.booleanNode(bool);
            case Value.Nothing _ -> NODES.nullNode();
            case Items(List<Value> items) -> array(items);
            case Value.Unique(var members) ->
                array(members.stream().map(Values::text).toList());
            case Entries(var entries) -> {
                ObjectNode object = NODES.objectNode();
                entries.forEach((key, inner) -> object.set(key, toJson(inner)));
                yield object;
            }
            case Value.Secret(Value inner, var _) -> toJson(inner);
            case Value.Later _, Value.Masked _ ->
                throw new IllegalArgumentException("cannot convert an unknown or masked value to JSON");
        };
    }

    public static Value fromJson(JsonNode node) {
        return switch (node.getNodeType()) {
            case STRING -> Values.text(node.asString());
            case NUMBER -> new Value.Numeric(node.decimalValue());
            case BOOLEAN -> Values.bool(node.booleanValue());
            case ARRAY -> {
                List<Value> items = new ArrayList<>();
                node.forEach(item -> items.add(fromJson(item)));
                yield new Items(items);
            }
            case OBJECT -> {
                TreeMap<String, Value> entries = new TreeMap<>();
                node.properties().forEach(property -> entries.put(property.getKey(), fromJson(property.getValue())));
                yield new Entries(entries);
            }
            case NULL, MISSING, BINARY, POJO -> Value.NOTHING;
        };
    }

    /** Returns the node type that the parser would produce for the number, so that equal files compare equal. */
    private static JsonNode integerNode(long number) {
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }

    private static ArrayNode array(List<? extends Value> items) {
        ArrayNode array = NODES.arrayNode();
        items.forEach(item -> array.add(toJson(item)));
        return array;
    }
}
