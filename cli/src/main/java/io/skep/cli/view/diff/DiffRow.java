package io.skep.cli.view.diff;

import java.util.List;

/** A line of a change, or a nest of lines, before it is laid out. Signs are {@code + ~ -} or a blank. */
public sealed interface DiffRow {

    /** {@code ~ replicas = 3 -> 1}; without a name an element of a list. */
    record Leaf(String sign, String name, String text, boolean replaces) implements DiffRow {}

    /** {@code ~ update = { ... }}; without a name an element of a list. */
    record Nest(String sign, String name, String open, List<DiffRow> rows, String close, boolean replaces) implements DiffRow {
        public Nest {
            rows = List.copyOf(rows);
        }
    }

    /** A line of a text with several lines. */
    record Line(String sign, String text) implements DiffRow {}

    /** How many things beside these stay as they are and are not shown. */
    record Hidden(int count, String what) implements DiffRow {}
}
