package io.skep.cli.view.diff;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Builds diff rows, either for a value that is added or removed as a whole or for two values that are compared. */
public final class DiffRows {
    private static final int LONGEST_BASE64 = 80;

    private DiffRows() {}

    /**
     * Returns a row for each entry, all with the same symbol. The symbol {@code -} appends {@code -> null}. Empty lists
     * and maps are omitted.
     */
    public static List<DiffRow> ofValue(String symbol, Entries entries) {
        List<DiffRow> rows = new ArrayList<>();
        entries.entries().forEach((key, value) -> {
            if (!ValueLayout.isEmpty(value)) {
                rows.add(ofValue(symbol, ValuePrinter.printKey(key), value, /* forcesReplacement= */ false));
            }
        });
        return rows;
    }

    /**
     * Returns a row without a symbol for each output that is not null. Unlike the rows of a resource, these rows
     * include empty lists and maps, at any depth.
     */
    static List<DiffRow> ofOutputs(SortedMap<String, Value> outputs) {
        return outputs.entrySet().stream()
                .filter(output -> !(output.getValue() instanceof Value.Nothing))
                .map(output -> ofOutput(ValuePrinter.printKey(output.getKey()), output.getValue()))
                .toList();
    }

    private static DiffRow ofOutput(String name, Value value) {
        if (value instanceof Entries(var entries) && !entries.isEmpty()) {
            return new DiffRow.Group(
                    /* symbol= */ "", name, "{", ofOutputs(entries), "}", /* forcesReplacement= */ false);
        } else if (ValueLayout.isList(value) && !ValueLayout.fitsOneLine(value)) {
            List<DiffRow> elements = ValueLayout.elements(value).stream()
                    .map(element -> ofOutput(/* name= */ "", element))
                    .toList();
            return new DiffRow.Group(/* symbol= */ "", name, "[", elements, "]", /* forcesReplacement= */ false);
        }
        return ofValue(/* symbol= */ "", name, value, /* forcesReplacement= */ false);
    }

    /** Returns the row for one value with the given symbol. */
    static DiffRow ofValue(String symbol, String name, Value given, boolean forcesReplacement) {
        Value value = abbreviated(name, given);
        String removalSuffix = symbol.equals("-") && !name.isEmpty() ? " -> null" : "";
        if (ValueLayout.fitsOneLine(value)) {
            return new DiffRow.Leaf(symbol, name, ValueLayout.singleLine(value) + removalSuffix, forcesReplacement);
        }
        return switch (value) {
            case Entries entries ->
                new DiffRow.Group(symbol, name, "{", ofValue(symbol, entries), "}" + removalSuffix, forcesReplacement);
            case Value.Text(String text) ->
                new DiffRow.Group(
                        symbol, name, "<<-EOT", SequenceDiff.unchanged(text), "EOT" + removalSuffix, forcesReplacement);
            case Value.Items _, Value.Unique _ ->
                new DiffRow.Group(symbol, name, "[", elements(symbol, value), "]" + removalSuffix, forcesReplacement);
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ ->
                throw new IllegalStateException("a scalar value must fit on one line");
        };
    }

    /** Returns the row for an attribute whose value changes. */
    public static DiffRow changed(String name, Value from, Value to, boolean forcesReplacement) {
        Value before = abbreviated(name, from);
        Value after = abbreviated(name, to);
        if (before instanceof Value.Nothing) {
            return ofValue("+", name, after, forcesReplacement);
        }
        if (after instanceof Value.Nothing) {
            return ofValue("-", name, before, forcesReplacement);
        }
        if (before instanceof Entries oldValue && after instanceof Entries newValue) {
            return new DiffRow.Group("~", name, "{", changedEntries(oldValue, newValue), "}", forcesReplacement);
        }
        boolean multiLine = !ValueLayout.fitsOneLine(before) || !ValueLayout.fitsOneLine(after);
        if (multiLine && ValueLayout.isList(before) && ValueLayout.isList(after)) {
            List<DiffRow> rows = changedElements(ValueLayout.elements(before), ValueLayout.elements(after));
            return new DiffRow.Group("~", name, "[", rows, "]", forcesReplacement);
        }
        if (multiLine
                && before instanceof Value.Text(String oldValue)
                && after instanceof Value.Text(String newValue)) {
            return new DiffRow.Group(
                    "~", name, "<<-EOT", SequenceDiff.lines(oldValue, newValue), "EOT", forcesReplacement);
        }
        if (before instanceof Value.Text(String oldValue) && oldValue.lines().count() > 1) {
            // The new value is unknown or sensitive, so there is nothing to compare the lines with.
            String text = "(" + oldValue.lines().count() + " lines) -> " + ValueLayout.singleLine(after);
            return new DiffRow.Leaf("~", name, text, forcesReplacement);
        }
        if (after instanceof Value.Text(String newValue) && newValue.lines().count() > 1) {
            String open = ControlCharacters.escape(ValueLayout.singleLine(before)) + " -> <<-EOT";
            return new DiffRow.Group("~", name, open, SequenceDiff.unchanged(newValue), "EOT", forcesReplacement);
        }
        return new DiffRow.Leaf(
                "~", name, ValueLayout.singleLine(before) + " -> " + ValueLayout.singleLine(after), forcesReplacement);
    }

    /**
     * Shortens a long {@code content_base64} value to its start, length and digest, because Base64 is unreadable
     * anyway.
     */
    private static Value abbreviated(String name, Value value) {
        return name.equals("content_base64")
                        && value instanceof Value.Text(String text)
                        && text.length() > LONGEST_BASE64
                ? Values.text(text.substring(0, 16) + "... (" + text.length() + " characters, digest "
                        + Sha256.hex(text).substring(0, 12) + ")")
                : value;
    }

    private static List<DiffRow> changedEntries(Entries before, Entries after) {
        SortedSet<String> keys = new TreeSet<>(before.entries().keySet());
        keys.addAll(after.entries().keySet());
        List<DiffRow> rows = new ArrayList<>();
        int unchanged = 0;
        for (String key : keys) {
            if (Objects.equals(before.get(key), after.get(key))) {
                unchanged++;
            } else {
                rows.add(changed(
                        ValuePrinter.printKey(key), before.get(key), after.get(key), /* forcesReplacement= */ false));
            }
        }
        if (unchanged > 0) {
            rows.add(new DiffRow.Hidden(unchanged, "attribute"));
        }
        return rows;
    }

    /** An edited script, such as the last argument of {@code sh -c}, shows its changed lines and not both versions. */
    private static List<DiffRow> changedElements(List<Value> before, List<Value> after) {
        if (before.size() != after.size()) {
            return SequenceDiff.of(before, after, DiffRows::element);
        }
        List<DiffRow> rows = new ArrayList<>();
        for (int index = 0; index < before.size(); index++) {
            Value from = before.get(index);
            Value to = after.get(index);
            if (from.equals(to)) {
                rows.add(element(" ", to));
            } else if (hasSeveralLines(from) && hasSeveralLines(to)) {
                rows.add(changed(/* name= */ "", from, to, /* forcesReplacement= */ false));
            } else {
                return SequenceDiff.of(before, after, DiffRows::element);
            }
        }
        return rows;
    }

    private static boolean hasSeveralLines(Value value) {
        return value instanceof Value.Text(String text) && text.lines().count() > 1;
    }

    private static List<DiffRow> elements(String symbol, Value list) {
        return ValueLayout.elements(list).stream()
                .map(value -> element(symbol, value))
                .toList();
    }

    private static DiffRow element(String symbol, Value value) {
        return ofValue(symbol, /* name= */ "", value, /* forcesReplacement= */ false);
    }
}
