package io.skep.cli.view.diff;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import java.util.List;

/** Lays rows out: signs in a column of their own, names padded so that the {@code =} stand below each other. */
public final class DiffRowRenderer {
    private static final int STEP = 4;

    private final AnsiStyle paint;
    private final StringBuilder out;

    public DiffRowRenderer(AnsiStyle paint, StringBuilder out) {
        this.paint = paint;
        this.out = out;
    }

    /** Writes rows whose sign stands in the given column, counted from 0; without signs, the names stand one further. */
    public void write(List<DiffRow> rows, int column) {
        int width = 0;
        for (DiffRow row : rows) {
            width = Math.max(width, nameWidth(row));
        }
        for (DiffRow row : rows) {
            switch (row) {
                case DiffRow.Leaf(String sign, String name, String text, boolean replaces) ->
                    line(
                            column,
                            sign,
                            name,
                            width,
                            coloured(ControlCharacters.escape(text)) + note(replaces) + comma(name));
                case DiffRow.Line(String sign, String text) -> line(column, sign, ControlCharacters.escape(text));
                case DiffRow.Hidden(int count, String what) ->
                    line(
                            column,
                            " ",
                            paint.faint("# (" + count + " unchanged " + what + (count == 1 ? "" : "s") + " hidden)"));
                case DiffRow.Nest nest -> {
                    line(column, nest.sign(), nest.name(), width, nest.open() + note(nest.replaces()));
                    write(nest.rows(), column + STEP);
                    line(column, nest.sign().isEmpty() ? "" : " ", nest.close() + comma(nest.name()));
                }
            }
        }
    }

    private void line(int column, String sign, String text) {
        line(column, sign, "", 0, text);
    }

    private void line(int column, String sign, String name, int width, String text) {
        int start = out.length();
        if (sign.isEmpty()) {
            out.repeat(' ', column + 1);
        } else {
            out.repeat(' ', column).append(paint.sign(sign)).append(' ');
        }
        if (!name.isEmpty()) {
            out.append(ControlCharacters.escape(name))
                    .repeat(' ', width - name.length())
                    .append(" = ");
        }
        out.append(text);
        while (out.length() > start && Character.isWhitespace(out.charAt(out.length() - 1))) {
            out.setLength(out.length() - 1);
        }
        out.append('\n');
    }

    private String coloured(String text) {
        return text.contains(" -> ") ? text.replace(" -> ", " " + paint.yellow("->") + " ") : text;
    }

    private String note(boolean replaces) {
        return replaces ? paint.red(" # forces replacement") : "";
    }

    private static String comma(String name) {
        return name.isEmpty() ? "," : "";
    }

    private static int nameWidth(DiffRow row) {
        return switch (row) {
            case DiffRow.Leaf leaf -> leaf.name().length();
            case DiffRow.Nest nest -> nest.name().length();
            case DiffRow.Line _, DiffRow.Hidden _ -> 0;
        };
    }
}
