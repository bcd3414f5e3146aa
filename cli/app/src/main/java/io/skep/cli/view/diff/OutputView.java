package io.skep.cli.view.diff;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.plans.text.value.Value;
import java.util.SortedMap;

/** Renders outputs and other known values without diff symbols. */
public final class OutputView {
    private OutputView() {}

    /** Renders each output as {@code name = value}, starting on a new line. */
    public static String renderAll(SortedMap<String, Value> outputs) {
        StringBuilder out = new StringBuilder();
        new DiffRowRenderer(AnsiStyle.PLAIN, out).write(DiffRows.ofOutputs(outputs), -1);
        return out.toString();
    }

    /** Renders one value on a single line. */
    public static String renderValue(Value value) {
        return ValueLayout.singleLine(value);
    }
}
