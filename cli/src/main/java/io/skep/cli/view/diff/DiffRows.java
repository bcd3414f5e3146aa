package io.skep.cli.view.diff;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/** Makes rows of values: one value that comes or goes as a whole, or two that are compared. */
public final class DiffRows {
    private DiffRows() {}

    /** Everything in the entries under one sign; {@code -} adds {@code -> null}. An empty list or map says nothing. */
    public static List<DiffRow> whole(String sign, Entries entries) {
        List<DiffRow> rows = new ArrayList<>();
        entries.entries().forEach((key, value) -> {
            if (!ValueLayout.isEmpty(value)) {
                rows.add(whole(sign, ValuePrinter.key(key), value, false));
            }
        });
        return rows;
    }

    /** One value under one sign. */
    static DiffRow whole(String sign, String name, Value value, boolean replaces) {
        String gone = sign.equals("-") && !name.isEmpty() ? " -> null" : "";
        if (ValueLayout.fitsOneLine(value)) {
            return new DiffRow.Leaf(sign, name, ValueLayout.line(value) + gone, replaces);
        }
        return switch (value) {
            case Entries entries -> new DiffRow.Nest(sign, name, "{", whole(sign, entries), "}" + gone, replaces);
            case Value.Text(String text) ->
                new DiffRow.Nest(sign, name, "<<-EOT", LineDiff.same(text), "EOT" + gone, replaces);
            case Value.Items _, Value.Unique _ ->
                new DiffRow.Nest(sign, name, "[", elements(sign, value), "]" + gone, replaces);
            case Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ ->
                throw new IllegalStateException("a scalar fits on one line");
        };
    }

    /** Two values of one attribute that differ. */
    public static DiffRow changed(String name, Value before, Value after, boolean replaces) {
        if (before instanceof Value.Nothing) {
            return whole("+", name, after, replaces);
        }
        if (after instanceof Value.Nothing) {
            return whole("-", name, before, replaces);
        }
        if (before instanceof Entries old && after instanceof Entries young) {
            return new DiffRow.Nest("~", name, "{", changed(old, young), "}", replaces);
        }
        boolean tall = !ValueLayout.fitsOneLine(before) || !ValueLayout.fitsOneLine(after);
        if (tall && ValueLayout.isList(before) && ValueLayout.isList(after)) {
            List<DiffRow> rows = LineDiff.of(ValueLayout.elements(before), ValueLayout.elements(after), DiffRows::element);
            return new DiffRow.Nest("~", name, "[", rows, "]", replaces);
        }
        if (tall && before instanceof Value.Text(String old) && after instanceof Value.Text(String young)) {
            return new DiffRow.Nest("~", name, "<<-EOT", LineDiff.lines(old, young), "EOT", replaces);
        }
        return new DiffRow.Leaf("~", name, ValueLayout.line(before) + " -> " + ValueLayout.line(after), replaces);
    }

    private static List<DiffRow> changed(Entries before, Entries after) {
        SortedSet<String> keys = new TreeSet<>(before.entries().keySet());
        keys.addAll(after.entries().keySet());
        List<DiffRow> rows = new ArrayList<>();
        int same = 0;
        for (String key : keys) {
            if (Objects.equals(before.get(key), after.get(key))) {
                same++;
            } else {
                rows.add(changed(ValuePrinter.key(key), before.get(key), after.get(key), false));
            }
        }
        if (same > 0) {
            rows.add(new DiffRow.Hidden(same, "attribute"));
        }
        return rows;
    }

    private static List<DiffRow> elements(String sign, Value list) {
        return ValueLayout.elements(list).stream().map(each -> element(sign, each)).toList();
    }

    private static DiffRow element(String sign, Value value) {
        return whole(sign, "", value, false);
    }
}
