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

    private final StringBuilder text = new StringBuilder();
    private final boolean sorted;
    private final boolean pretty;

    private GoJson(boolean sorted, boolean pretty) {
        this.sorted = sorted;
        this.pretty = pretty;
    }

    /**
     * Parses a JSON object and preserves the order of its keys. Throws Jackson's exception if the text is not a JSON
     * object.
     */
    public static Map<String, @Nullable Object> read(String text) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        Map<?, ?> read = JsonMapper.shared().readValue(text, Map.class);
        read.forEach((name, value) -> fields.put(String.valueOf(name), value));
        return fields;
    }

    /** Writes the value on one line with sorted keys, as Go writes a map. */
    public static String line(@Nullable Object value) {
        return new GoJson(true, false).write(value);
    }

    /** Writes the value indented, with sorted keys. */
    public static String lines(@Nullable Object value) {
        return new GoJson(true, true).write(value);
    }

    /** Writes the value indented, with keys in their existing order. */
    public static String document(@Nullable Object value) {
        return new GoJson(false, true).write(value);
    }

    private String write(@Nullable Object value) {
        value(value, 0);
        return text.toString();
    }

    private void value(@Nullable Object value, int depth) {
        switch (value) {
            case null -> text.append("null");
            case Map<?, ?> map -> object(map, depth);
            case List<?> list -> array(list, depth);
            case String word -> string(word);
            default -> text.append(value);
        }
    }

    private void object(Map<?, ?> map, int depth) {
        Map<String, @Nullable Object> named = sorted ? new TreeMap<>() : new LinkedHashMap<>();
        map.forEach((name, value) -> named.put(String.valueOf(name), value));
        text.append('{');
        Iterator<Map.Entry<String, @Nullable Object>> entries = named.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<String, @Nullable Object> entry = entries.next();
            newLine(depth + 1);
            string(entry.getKey());
            text.append(pretty ? ": " : ":");
            value(entry.getValue(), depth + 1);
            text.append(entries.hasNext() ? "," : "");
        }
        end(named.isEmpty(), depth).append('}');
    }

    private void array(List<?> list, int depth) {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
            newLine(depth + 1);
            value(list.get(i), depth + 1);
            text.append(i < list.size() - 1 ? "," : "");
        }
        end(list.isEmpty(), depth).append(']');
    }

    private StringBuilder end(boolean empty, int depth) {
        if (!empty) {
            newLine(depth);
        }
        return text;
    }

    private void newLine(int depth) {
        if (pretty) {
            text.append('\n').append(INDENT.repeat(depth));
        }
    }

    private void string(String word) {
        text.append('"');
        for (int i = 0; i < word.length(); i++) {
            char each = word.charAt(i);
            switch (each) {
                case '"' -> text.append("\\\"");
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> {
                    boolean escaped = each < ' '
                            || each == '<'
                            || each == '>'
                            || each == '&'
                            || each == '\u2028'
                            || each == '\u2029';
                    text.append(escaped ? String.format("\\u%04x", (int) each) : String.valueOf(each));
                }
            }
        }
        text.append('"');
    }
}
