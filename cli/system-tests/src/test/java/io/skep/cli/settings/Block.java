package io.skep.cli.settings;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A block of a topology.
 *
 * @param fields strings, numbers, booleans, lists and maps
 * @param faulty whether the host cannot take it, so that its plan or apply may fail
 */
record Block(String kind, String label, SortedMap<String, Object> fields, boolean faulty) {

    Block(String kind) {
        this(kind, "", new TreeMap<>(), false);
    }

    /** Returns this block with a field. An empty string leaves the field out. */
    Block with(String field, Object value) {
        SortedMap<String, Object> all = new TreeMap<>(fields);
        if (!value.equals("")) {
            all.put(field, value);
        }
        return new Block(kind, label, all, faulty);
    }

    Block labeled(String newLabel) {
        return new Block(kind, newLabel, fields, faulty);
    }

    Block asFaulty() {
        return new Block(kind, label, fields, true);
    }

    String address() {
        return kind + "." + label;
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    boolean is(String field) {
        return text(field).equals("true");
    }

    String text(String field) {
        return fields.getOrDefault(field, "").toString();
    }

    List<String> list(String field) {
        return fields.get(field) instanceof List<?> items
                ? items.stream().map(Object::toString).toList()
                : List.of();
    }

    @Override
    public String toString() {
        return kind + " \"" + label + "\" " + hcl(fields, "%s = %s", "  ");
    }

    private static String hcl(Map<?, ?> entries, String format, String separator) {
        return entries.entrySet().stream()
                .map(entry -> format.formatted(entry.getKey(), hcl(entry.getValue())))
                .collect(joining(separator, "{ ", " }"));
    }

    private static String hcl(Object value) {
        return switch (value) {
            case String text -> '"' + text.replace("\"", "\\\"").replace("\n", "\\n") + '"';
            case List<?> items -> items.stream().map(Block::hcl).collect(joining(", ", "[", "]"));
            case Map<?, ?> entries -> hcl(entries, "\"%s\" = %s", ", ");
            default -> value.toString();
        };
    }
}
