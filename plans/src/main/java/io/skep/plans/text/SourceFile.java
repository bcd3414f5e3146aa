package io.skep.plans.text;

import java.text.BreakIterator;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The text and display name of a file that the user wrote. Converts offsets to positions and provides individual lines
 * for diagnostics. Lines end with LF, CRLF or the end of the text, and a leading byte order mark is removed. Immutable
 * and thread-safe.
 */
public final class SourceFile {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final String name;
    private final String text;
    private final int[] lineStarts;
    private final BitSet nonAsciiLines;
    private final Map<Integer, GraphemeColumns> columnsOfNonAsciiLines = new ConcurrentHashMap<>();

    /** The line of the most recent lookup. It is only a hint, so any thread may set it without synchronization. */
    private int lineHint;

    public SourceFile(String name, String text) {
        this.name = name;
        this.text = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        this.nonAsciiLines = new BitSet();
        this.lineStarts = findLineStarts(this.text, nonAsciiLines);
    }

    public String name() {
        return name;
    }

    public String text() {
        return text;
    }

    /** Returns the number of lines. An empty text has one line. */
    public int lineCount() {
        return lineStarts.length;
    }

    /** Returns the text of a line (1-based) without its line ending. */
    public String line(int number) {
        int start = lineStarts[number - 1];
        int end = number < lineStarts.length ? lineStarts[number] - 1 : text.length();
        if (end > start && number < lineStarts.length && text.charAt(end - 1) == '\r') {
            end--;
        }
        return text.substring(start, end);
    }

    /** Returns the offset of the first {@code char} of a line (1-based). */
    public int lineStart(int number) {
        return lineStarts[number - 1];
    }

    /** Returns the position of a {@code char} offset, which may equal the length of the text. */
    public SourcePosition position(int offset) {
        int line = lineOf(offset);
        int offsetInLine = offset - lineStarts[line];
        return new SourcePosition(line + 1, column(line, offsetInLine), offset);
    }

    /**
     * Returns the 0-based line of an offset. Parsers move forward, so the line of the previous lookup and the next line
     * are tried first.
     */
    private int lineOf(int offset) {
        int line = lineHint;
        if (!isOnLine(line, offset)) {
            line++;
            if (line >= lineStarts.length || !isOnLine(line, offset)) {
                int searchResult = Arrays.binarySearch(lineStarts, offset);
                line = searchResult >= 0 ? searchResult : -searchResult - 2;
            }
            lineHint = line;
        }
        return line;
    }

    private boolean isOnLine(int line, int offset) {
        return lineStarts[line] <= offset && (line + 1 == lineStarts.length || offset < lineStarts[line + 1]);
    }

    /** Returns the range between two {@code char} offsets. */
    public SourceRange range(int start, int end) {
        SourcePosition first = position(start);
        return new SourceRange(name, first, start == end ? first : position(end));
    }

    private int column(int line, int offsetInLine) {
        if (!nonAsciiLines.get(line)) {
            return offsetInLine + 1;
        }
        return columnsOfNonAsciiLines
                .computeIfAbsent(line, key -> GraphemeColumns.of(line(key + 1)))
                .column(offsetInLine);
    }

    /**
     * Returns the start offset of each line, and flags the lines with non-ASCII characters, where offsets and columns
     * may differ.
     */
    private static int[] findLineStarts(String text, BitSet nonAsciiLines) {
        int[] starts = new int[16 + text.length() / 32];
        int line = 0;
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            if (c == '\n') {
                line++;
                if (line == starts.length) {
                    starts = Arrays.copyOf(starts, 2 * line);
                }
                starts[line] = index + 1;
            } else if (c >= 0x80) {
                nonAsciiLines.set(line);
            }
        }
        return Arrays.copyOf(starts, line + 1);
    }

    @Override
    public String toString() {
        return name;
    }

    /**
     * Maps each {@code char} of one line to its column in grapheme clusters. The mapping is computed once, so that repeated
     * lookups on a long line are cheap.
     */
    public static final class GraphemeColumns {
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
}
