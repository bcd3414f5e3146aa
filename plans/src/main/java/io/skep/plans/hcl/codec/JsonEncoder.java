package io.skep.plans.hcl.codec;

import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Encodes known values as compact JSON, with object keys in sorted order. */
public final class JsonEncoder {

    private final StringBuilder json = new StringBuilder();

    private JsonEncoder() {}

    /** Returns the JSON text of a value that contains no unknown or sensitive parts. */
    public static String encode(Value value) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.write(value);
        return encoder.json.toString();
    }

    private void write(Value value) {
        ValueLimits.checkStringLength(json.length());
        switch (value) {
            case Value.Text(String text) -> writeString(text);
            case Value.Numeric number -> json.append(number.plain());
            case Value.Bool(boolean bool) -> json.append(bool);
            case Value.Nothing _ -> json.append("null");
            case Value.Items(List<Value> items) -> writeList(items);
            case Value.Unique(var members) ->
                writeList(members.stream().<Value>map(Value.Text::new).toList());
            case Value.Entries(SortedMap<String, Value> entries) -> writeObject(entries);
            case Value.Later _, Value.Secret _, Value.Masked _ ->
                throw new IllegalArgumentException("only known, non-sensitive values can be encoded");
        }
    }

    private void writeList(List<Value> items) {
        String separator = "[";
        for (Value item : items) {
            json.append(separator);
            write(item);
            separator = ",";
        }
        json.append(items.isEmpty() ? "[]" : "]");
    }

    private void writeObject(SortedMap<String, Value> entries) {
        String separator = "{";
        for (Map.Entry<String, Value> entry : entries.entrySet()) {
            json.append(separator);
            writeString(entry.getKey());
            json.append(':');
            write(entry.getValue());
            separator = ",";
        }
        json.append(entries.isEmpty() ? "{}" : "}");
    }

    /** Writes a string literal. Like other HCL tools, it also escapes characters that could end an HTML script. */
    private void writeString(String text) {
        json.append('"');
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            switch (c) {
                case '"' -> json.append("\\\"");
                case '\\' -> json.append("\\\\");
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                case '\b' -> json.append("\\b");
                case '\f' -> json.append("\\f");
                case '<', '>', '&', '\u2028', '\u2029' -> json.append("\\u%04x".formatted((int) c));
                default -> json.append(c < ' ' ? "\\u%04x".formatted((int) c) : c);
            }
        }
        json.append('"');
    }
}
