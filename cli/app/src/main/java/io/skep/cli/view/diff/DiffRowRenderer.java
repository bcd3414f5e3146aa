package io.skep.cli.view.diff;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.plans.text.Wording;
import java.util.List;

/** Renders diff rows with the symbols in their own column and the {@code =} signs aligned. */
public final class DiffRowRenderer {
    private static final int INDENT = 4;

    private final AnsiStyle style;
    private final StringBuilder out;
    private final TextWidth terminal;

    public DiffRowRenderer(AnsiStyle style, StringBuilder out) {
        this(style, out, TextWidth.PIPE);
    }

    /** Creates a renderer that puts a new string below the old one, if both do not fit on a line of the terminal. */
    public DiffRowRenderer(AnsiStyle style, StringBuilder out, TextWidth terminal) {
        this.terminal = terminal;
        this.style = style;
        this.out = out;
    }

    /**
     * Writes rows with their symbols in the given zero-based column. A row without a symbol starts one column further
     * right.
     */
    public void write(List<DiffRow> rows, int column) {
        int width = 0;
        for (DiffRow row : rows) {
            width = Math.max(width, nameWidth(row));
        }
        for (DiffRow row : rows) {
            switch (row) {
                case DiffRow.Leaf(String symbol, String name, String text, boolean forcesReplacement) ->
                    writeLine(
                            column,
                            symbol,
                            name,
                            width,
                            highlightArrows(brokenAtArrow(
                                            ControlCharacters.escape(text), column + width + "~  = ".length()))
                                    + replacementNote(forcesReplacement)
                                    + trailingComma(name));
                case DiffRow.Line(String symbol, String text) ->
                    writeLine(column, symbol, ControlCharacters.escape(text));
                case DiffRow.Hidden(int count, String noun) ->
                    writeLine(column, " ", style.faint("# (" + Wording.count(count, "unchanged " + noun) + " hidden)"));
                case DiffRow.Group group -> {
                    writeLine(
                            column,
                            group.symbol(),
                            group.name(),
                            width,
                            group.open() + replacementNote(group.forcesReplacement()));
                    write(group.rows(), column + INDENT);
                    writeLine(column, group.symbol().isEmpty() ? "" : " ", group.close() + trailingComma(group.name()));
                }
            }
        }
    }

    private void writeLine(int column, String symbol, String text) {
        writeLine(column, symbol, /* name= */ "", /* width= */ 0, text);
    }

    private void writeLine(int column, String symbol, String name, int width, String text) {
        int start = out.length();
        if (symbol.isEmpty()) {
            out.repeat(' ', column + 1);
        } else {
            out.repeat(' ', column).append(style.symbol(symbol)).append(' ');
        }
        if (!name.isEmpty()) {
            out.append(ControlCharacters.escape(name))
                    .repeat(' ', width - name.length())
                    .append(" = ");
        }
        // Align the further lines of the text below its first line: after the symbol and its space, the name and " = ".
        out.append(text.replace("\n", "\n" + " ".repeat(column + 2 + (name.isEmpty() ? 0 : width + 3))));
        while (out.length() > start && Character.isWhitespace(out.charAt(out.length() - 1))) {
            out.setLength(out.length() - 1);
        }
        out.append('\n');
    }

    private String brokenAtArrow(String text, int start) {
        boolean fits = !terminal.wrapsProse() || start + text.length() <= terminal.columns();
        return fits ? text : text.replaceFirst("(?<!\\\\)\" -> \"", "\" -> \n\"");
    }

    private String highlightArrows(String text) {
        return text.replace(" -> ", " " + style.yellow("->") + " ").replace(" \n", "\n");
    }

    private String replacementNote(boolean forcesReplacement) {
        return forcesReplacement ? style.red(" # forces replacement") : "";
    }

    /** Returns a comma for a list element, which is a row without a name. */
    private static String trailingComma(String name) {
        return name.isEmpty() ? "," : "";
    }

    private static int nameWidth(DiffRow row) {
        return switch (row) {
            case DiffRow.Leaf leaf -> leaf.name().length();
            case DiffRow.Group group -> group.name().length();
            case DiffRow.Line _, DiffRow.Hidden _ -> 0;
        };
    }
}
