package io.skep.cli.view.diff;

import io.skep.cli.terminal.AnsiStyle;
import java.util.Arrays;
import java.util.List;

/** Renders a unified diff, as accepted by {@code patch}, of two texts that have the same number of lines. */
public final class UnifiedDiff {
    private static final int CONTEXT_LINES = 3;

    private final List<String> before;
    private final List<String> after;
    private final AnsiStyle style;
    private final StringBuilder out = new StringBuilder();

    private UnifiedDiff(List<String> before, List<String> after, AnsiStyle style) {
        this.before = before;
        this.after = after;
        this.style = style;
    }

    /** Returns the diff, or an empty string if the texts are equal. */
    public static String of(String name, String before, String after, AnsiStyle style) {
        UnifiedDiff diff = new UnifiedDiff(splitLines(before), splitLines(after), style);
        if (diff.before.size() != diff.after.size()) {
            throw new IllegalArgumentException("both texts must have the same number of lines");
        }
        diff.writeHunks();
        return diff.out.isEmpty() ? "" : "--- old/" + name + "\n+++ new/" + name + "\n" + diff.out;
    }

    /** Splits text into lines and keeps the line terminators. */
    private static List<String> splitLines(String text) {
        return text.isEmpty()
                ? List.of()
                : Arrays.asList(text.split("(?<=\n)", -1)).stream()
                        .filter(line -> !line.isEmpty())
                        .toList();
    }

    private boolean isChanged(int line) {
        return !before.get(line).equals(after.get(line));
    }

    private void writeHunks() {
        int line = 0;
        while (line < before.size()) {
            if (isChanged(line)) {
                int last = lastOfHunk(line);
                writeHunk(Math.max(0, line - CONTEXT_LINES), Math.min(before.size(), last + 1 + CONTEXT_LINES));
                line = last;
            }
            line++;
        }
    }

    /**
     * Returns the last changed line of the hunk that starts at {@code first}. Changes share a hunk if their context
     * lines touch.
     */
    private int lastOfHunk(int first) {
        int last = first;
        for (int line = first + 1; line < before.size() && line <= last + 2 * CONTEXT_LINES + 1; line++) {
            if (isChanged(line)) {
                last = line;
            }
        }
        return last;
    }

    private void writeHunk(int start, int end) {
        String range = (start + 1) + (end - start == 1 ? "" : "," + (end - start));
        out.append(style.cyan("@@ -" + range + " +" + range + " @@")).append('\n');
        int line = start;
        while (line < end) {
            int unchangedEnd = line;
            while (unchangedEnd < end && !isChanged(unchangedEnd)) {
                writeLine(" ", before.get(unchangedEnd++));
            }
            int changedEnd = unchangedEnd;
            while (changedEnd < end && isChanged(changedEnd)) {
                changedEnd++;
            }
            before.subList(unchangedEnd, changedEnd).forEach(changedLine -> writeLine("-", changedLine));
            after.subList(unchangedEnd, changedEnd).forEach(changedLine -> writeLine("+", changedLine));
            line = changedEnd;
        }
    }

    private void writeLine(String symbol, String line) {
        boolean endsWithNewline = line.endsWith("\n");
        String text = symbol + (endsWithNewline ? line.substring(0, line.length() - 1) : line);
        out.append(
                        switch (symbol) {
                            case "+" -> style.green(text);
                            case "-" -> style.red(text);
                            default -> text;
                        })
                .append(endsWithNewline ? "\n" : "\n\\ No newline at end of file\n");
    }
}
