package io.skep.cli.machine.store;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads JSON, and writes it exactly as Go's encoding/json does, because scripts compare the output: {@code < > &} are
 * escaped and each level is indented by four spaces. Values are maps, lists, strings, numbers, booleans and null.
 */
public final class GoJson {
    private static final String INDENT = "    ";

    private final StringBuilder out = new StringBuilder();
    private final boolean sortKeys;
    private final boolean pretty;

    private GoJson(boolean sortKeys, boolean pretty) {
        this.sortKeys = sortKeys;
        this.pretty = pretty;
    }

    /**
     * Parses a JSON object and preserves the order of its keys. Throws Jackson's exception if the text is not a JSON
     * object.
     */
    public static Map<String, @Nullable Object> parseObject(String text) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        Map<?, ?> parsed = JsonMapper.shared().readValue(text, Map.class);
        parsed.forEach((name, value) -> fields.put(String.valueOf(name), value));
        return fields;
    }

    /** Writes the value on one line with sorted keys, as Go writes a map. */
    public static String compact(@Nullable Object value) {
        return new GoJson(true, false).write(value);
    }

    /** Writes the value indented, with sorted keys. */
    public static String prettySorted(@Nullable Object value) {
        return new GoJson(true, true).write(value);
    }

    /** Writes the value indented, with keys in their existing order. */
    public static String pretty(@Nullable Object value) {
        return new GoJson(false, true).write(value);
    }

    private String write(@Nullable Object value) {
        writeValue(value, 0);
        return out.toString();
    }

    private void writeValue(@Nullable Object value, int depth) {
        switch (value) {
            case null -> out.append("null");
            case Map<?, ?> map -> writeObject(map, depth);
            case List<?> list -> writeArray(list, depth);
            case String string -> writeString(string);
            default -> out.append(value);
        }
    }

    private void writeObject(Map<?, ?> map, int depth) {
        Map<String, @Nullable Object> fields = sortKeys ? new TreeMap<>() : new LinkedHashMap<>();
        map.forEach((name, value) -> fields.put(String.valueOf(name), value));
        out.append('{');
        Iterator<Map.Entry<String, @Nullable Object>> entries =
                fields.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<String, @Nullable Object> entry = entries.next();
            newLine(depth + 1);
            writeString(entry.getKey());
            out.append(pretty ? ": " : ":");
            writeValue(entry.getValue(), depth + 1);
            out.append(entries.hasNext() ? "," : "");
        }
        newLineUnlessEmpty(fields.isEmpty(), depth).append('}');
    }

    private void writeArray(List<?> list, int depth) {
        out.append('[');
        for (int i = 0; i < list.size(); i++) {
            newLine(depth + 1);
            writeValue(list.get(i), depth + 1);
            out.append(i < list.size() - 1 ? "," : "");
        }
        newLineUnlessEmpty(list.isEmpty(), depth).append(']');
    }

    private StringBuilder newLineUnlessEmpty(boolean empty, int depth) {
        if (!empty) {
            newLine(depth);
        }
        return out;
    }

    private void newLine(int depth) {
        if (pretty) {
            out.append('\n').append(INDENT.repeat(depth));
        }
    }

    private void writeString(String string) {
        out.append('"');
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    boolean needsEscape = c < ' ' || c == '<' || c == '>' || c == '&' || c == '\u2028' || c == '\u2029';
                    out.append(needsEscape ? String.format("\\u%04x", (int) c) : String.valueOf(c));
                }
            }
        }
        out.append('"');
    }
}
