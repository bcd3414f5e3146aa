package io.skep.cli.view.diff;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.plans.text.value.Value;
import java.util.SortedMap;

/** Outputs and other settled values for people, without signs. */
public final class OutputView {
    private OutputView() {}

    /** {@code name = value}, one below the other. */
    public static String all(SortedMap<String, Value> outputs) {
        StringBuilder out = new StringBuilder();
        new DiffRowRenderer(AnsiStyle.PLAIN, out).write(DiffRows.whole("", new Value.Entries(outputs)), -1);
        return out.toString();
    }

    /** One value. */
    public static String one(Value value) {
        return ValueLayout.line(value);
    }
}
