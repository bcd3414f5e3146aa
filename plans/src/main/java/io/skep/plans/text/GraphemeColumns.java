package io.skep.plans.text;

import java.text.BreakIterator;
import java.util.Locale;

/**
 * Maps each {@code char} of one line to its column in grapheme clusters. The mapping is computed once, so that repeated
 * lookups on a long line are cheap.
 */
public final class GraphemeColumns {
    private final int[] columns;

    private GraphemeColumns(int[] columns) {
        this.columns = columns;
    }

    public static GraphemeColumns of(String line) {
        BreakIterator clusters = BreakIterator.getCharacterInstance(Locale.ROOT);
        clusters.setText(line);
        int[] columns = new int[line.length() + 1];
        int column = 1;
        int start = clusters.first();
        for (int end = clusters.next(); end != BreakIterator.DONE; end = clusters.next()) {
            for (int index = start; index < end; index++) {
                columns[index] = column;
            }
            column++;
            start = end;
        }
        columns[line.length()] = column;
        return new GraphemeColumns(columns);
    }

    int column(int offsetInLine) {
        return offsetInLine < columns.length
                ? columns[offsetInLine]
                : columns[columns.length - 1] + offsetInLine - columns.length + 1;
    }

    /**
     * Returns the offset of the first {@code char} of the cluster at a column, or the length of the line if the line is
     * shorter.
     */
    public int charOffset(int column) {
        for (int index = 0; index < columns.length; index++) {
            if (columns[index] >= column) {
                return index;
            }
        }
        return columns.length - 1;
    }
}
