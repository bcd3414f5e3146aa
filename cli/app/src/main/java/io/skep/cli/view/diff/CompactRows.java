package io.skep.cli.view.diff;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Lays out the values of a new resource in as few lines as possible. A value that fits takes one line. A longer one is
 * wrapped, with no bracket on a line of its own:
 *
 * <pre>{@code
 * + update = { delay = "10s", parallelism = 2,
 *              failure_action = "rollback" }
 * }</pre>
 */
public final class CompactRows {
    private static final String NESTED_INDENT = "  ";

    /** Entries as short as {@code retries = 5} are easy to find beside each other. */
    private static final int SHORT_ENTRY = 18;

    /** Puts worker-2 before worker-10. */
    public static final Comparator<String> BY_NAME_AND_NUMBER = Comparator.comparing(
                    (String name) -> name.replaceFirst("\\d+$", ""))
            .thenComparingInt(String::length)
            .thenComparing(Comparator.naturalOrder());

    /** The length of the longest entry of a map that shares a line with others. */
    private final int longestPacked;

    private CompactRows(int longestPacked) {
        this.longestPacked = longestPacked;
    }

    /**
     * Returns a row for each value. A map that does not fit has a line for each entry, except for short ones.
     *
     * @param columns the columns that a name and its value may take
     */
    public static List<DiffRow> of(SequencedMap<String, Value> values, int columns) {
        return rows(values, columns, new CompactRows(SHORT_ENTRY)::layOut);
    }

    /** Returns rows like {@link #of} for maps from hosts to their values, with as many hosts on each line as fit. */
    public static List<DiffRow> byHost(SequencedMap<String, Value> values, int columns) {
        return rows(values, columns, new CompactRows(columns)::layOutByHost);
    }

    private static List<DiffRow> rows(
            SequencedMap<String, Value> values, int columns, BiFunction<Value, Integer, String> layout) {
        int nameWidth = values.keySet().stream().mapToInt(String::length).max().orElse(0);
        List<DiffRow> rows = new ArrayList<>();
        values.forEach((name, value) -> rows.add(
                isScalar(value) || hasSeveralLines(value)
                        ? DiffRows.ofValue("+", name, value, false)
                        : new DiffRow.Leaf(
                                "+", name, layout.apply(value, columns - nameWidth - " = ".length()), false)));
        return rows;
    }

    /** Lists the hosts of each value if many share one, and otherwise the value of each host. */
    private String layOutByHost(Value byHost, int columns) {
        List<Map.Entry<String, Value>> hosts = ((Entries) byHost)
                .entries().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(BY_NAME_AND_NUMBER))
                        .toList();
        Map<String, List<String>> hostsByValue = new LinkedHashMap<>();
        hosts.forEach(host -> hostsByValue
                .computeIfAbsent(oneLine(host.getValue()), _ -> new ArrayList<>())
                .add(ValuePrinter.printKey(host.getKey())));
        boolean areShort = hostsByValue.keySet().stream().allMatch(value -> value.length() <= SHORT_ENTRY);
        if (!areShort || hostsByValue.size() > hosts.size() / 2) {
            return layOutEntries(hosts, columns);
        }
        List<String> lines = new ArrayList<>();
        hostsByValue.forEach((value, names) -> {
            String start = value + " on ";
            lines.add(enclose(start, pack(names, columns, columns - start.length() - ",".length()), ""));
        });
        return String.join("\n", lines);
    }

    private String layOutEntries(Collection<Map.Entry<String, Value>> entries, int columns) {
        int room = columns - "{  }".length();
        List<String> parts =
                entries.stream().map(entry -> layOutEntry(entry, room)).toList();
        return enclose("{ ", pack(parts, longestPacked, room), " }");
    }

    private String layOut(Value value, int columns) {
        String oneLine = oneLine(value);
        if (oneLine.length() <= columns || isScalar(value) || ValueLayout.isEmpty(value)) {
            return oneLine;
        } else if (value instanceof Entries(var entries)) {
            return layOutEntries(entries.entrySet(), columns);
        }
        List<Value> elements = ValueLayout.elements(value);
        List<String> parts = elements.stream()
                .map(element -> layOut(element, columns - "[]".length()))
                .toList();
        boolean areScalars = elements.stream().allMatch(CompactRows::isScalar);
        return enclose("[", areScalars ? pack(parts, columns, columns - "[]".length()) : parts, "]");
    }

    /** A list or map that does not fit beside its key starts below it, if it takes fewer lines or only fits there. */
    private String layOutEntry(Map.Entry<String, Value> entry, int columns) {
        String key = ValuePrinter.printKey(entry.getKey()) + " =";
        String beside = hang(key + " ", layOut(entry.getValue(), columns - key.length() - 1));
        if (beside.length() <= columns || isScalar(entry.getValue())) {
            return beside;
        }
        String below = key + "\n" + hang(NESTED_INDENT, layOut(entry.getValue(), columns - NESTED_INDENT.length()));
        boolean isBetterBelow =
                fits(beside, columns) ? below.lines().count() < beside.lines().count() : fits(below, columns);
        return isBetterBelow ? below : beside;
    }

    private static boolean fits(String text, int columns) {
        return text.lines().allMatch(line -> line.length() <= columns);
    }

    /** Joins neighboring parts on one line, if each is no longer than {@code longest} and the line fits. */
    private static List<String> pack(List<String> parts, int longest, int columns) {
        List<String> lines = new ArrayList<>();
        boolean isLineShared = false;
        for (String part : parts) {
            boolean mayShare = part.length() <= longest && !part.contains("\n");
            if (isLineShared && mayShare && (lines.getLast() + ", " + part).length() <= columns) {
                lines.add(lines.removeLast() + ", " + part);
            } else {
                lines.add(part);
            }
            isLineShared = mayShare;
        }
        return lines;
    }

    private static String enclose(String open, List<String> lines, String close) {
        return hang(open, String.join(",\n", lines)) + close;
    }

    /** Puts a prefix before a text, and indents the text's further lines to match. */
    private static String hang(String start, String text) {
        return start + text.replace("\n", "\n" + " ".repeat(start.length()));
    }

    private static String oneLine(Value value) {
        if (value instanceof Entries(var entries) && !entries.isEmpty()) {
            return entries.entrySet().stream()
                    .map(entry -> ValuePrinter.printKey(entry.getKey()) + " = " + oneLine(entry.getValue()))
                    .collect(Collectors.joining(", ", "{ ", " }"));
        }
        return ValueLayout.isList(value)
                ? ValueLayout.elements(value).stream()
                        .map(CompactRows::oneLine)
                        .collect(Collectors.joining(", ", "[", "]"))
                : ValuePrinter.print(value);
    }

    private static boolean isScalar(Value value) {
        return !ValueLayout.isList(value) && !(value instanceof Entries);
    }

    private static boolean hasSeveralLines(Value value) {
        return OpaqueValues.leaves(value)
                .anyMatch(leaf -> leaf instanceof Value.Text(String text) && text.contains("\n"));
    }
}
