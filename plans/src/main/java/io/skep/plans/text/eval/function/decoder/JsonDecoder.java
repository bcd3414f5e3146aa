package io.skep.plans.text.eval.function.decoder;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.codec.ValueLimits;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Decodes JSON text into values. */
public final class JsonDecoder {

    private JsonDecoder() {}

    public static Value decode(String json) {
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw OperandException.invalidArgument(0, "Invalid JSON: the string is empty.");
            }
            Value value = decode(parser, first);
            if (parser.nextToken() != null) {
                throw OperandException.invalidArgument(0, "Invalid JSON: extra content follows the value.");
            }
            return value;
        } catch (JacksonException e) {
            throw OperandException.invalidArgument(
                    0, "Invalid JSON: " + stripParserDetails(e.getOriginalMessage()) + ".");
        }
    }

    /** Removes the parenthesized remainder of a Jackson message, which describes the parser rather than the input. */
    private static String stripParserDetails(String message) {
        int end = message.indexOf(" (");
        return end < 0 ? message : message.substring(0, end);
    }

    private static Value decode(JsonParser parser, JsonToken token) {
        return switch (token) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readList(parser);
            case VALUE_STRING -> new Text(replaceLoneSurrogates(parser.getString()));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber(parser);
            case VALUE_TRUE -> new Bool(true);
            case VALUE_FALSE -> new Bool(false);
            case VALUE_NULL -> Value.NOTHING;
            case END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
                throw new IllegalStateException("unexpected token at the start of a value: " + token);
        };
    }

    /** Replaces each unpaired surrogate with the Unicode replacement character. */
    private static String replaceLoneSurrogates(String text) {
        boolean hasNoSurrogates = text.chars().noneMatch(c -> Character.isSurrogate((char) c));
        return hasNoSurrogates
                ? text
                : text.codePoints()
                        .map(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE ? 0xfffd : c)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
    }

    private static Value readNumber(JsonParser parser) {
        BigDecimal number = parser.getDecimalValue();
        if (!Conversions.isWithinLimit(number)) {
            throw OperandException.invalidArgument(0, "A number in the JSON has too many digits.");
        }
        return new Numeric(number);
    }

    private static Value readObject(JsonParser parser) {
        TreeMap<String, Value> entries = new TreeMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            entries.put(key, decode(parser, parser.nextToken()));
            ValueLimits.checkElementCount(entries.size());
        }
        return new Entries(entries);
    }

    private static Value readList(JsonParser parser) {
        List<Value> items = new ArrayList<>();
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            items.add(decode(parser, token));
            ValueLimits.checkElementCount(items.size());
        }
        return new Items(items);
    }
}
