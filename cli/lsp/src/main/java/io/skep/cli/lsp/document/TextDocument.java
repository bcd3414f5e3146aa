package io.skep.cli.lsp.document;

import io.skep.plans.text.SourceRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/**
 * One version of a file's text. Converts between offsets in the text and the protocol's positions, which count lines
 * from 0 and characters in UTF-16 code units. As in the protocol, a line ends with LF, CRLF or CR. Immutable.
 */
public final class TextDocument {
    private final Path path;
    private final String text;
    private final List<Integer> lineStarts;

    /** Creates the document of an absolute, normalized path. */
    public TextDocument(Path path, String text) {
        this.path = path;
        this.text = text;
        this.lineStarts = findLineStarts(text);
    }

    public Path path() {
        return path;
    }

    public String text() {
        return text;
    }

    /**
     * Returns the offset of a position. A position beyond the end of its line, or of the text, is moved back to that
     * end.
     */
    public int offsetOf(Position position) {
        int line = Math.max(0, position.getLine());
        if (line >= lineStarts.size()) {
            return text.length();
        }
        int start = lineStarts.get(line);
        return start + Math.clamp(position.getCharacter(), 0, endOfLine(line) - start);
    }

    /** Returns the position of an offset. An offset outside the text is moved to the start or the end of the text. */
    public Position positionOf(int offset) {
        int within = Math.clamp(offset, 0, text.length());
        int found = Collections.binarySearch(lineStarts, within);
        // Without an exact match, binarySearch returns -(insertion point) - 1. The line is the one before that point.
        int line = found >= 0 ? found : -found - 2;
        return new Position(line, Math.min(within, endOfLine(line)) - lineStarts.get(line));
    }

    /** Returns the range from one offset up to another. */
    public Range rangeOf(int start, int end) {
        return new Range(positionOf(start), positionOf(Math.max(start, end)));
    }

    /** Returns the range that a parser has found in this text. */
    public Range rangeOf(SourceRange range) {
        // The parser's offsets start after a byte order mark, which some editors keep in the text.
        int shift = text.startsWith("\uFEFF") ? 1 : 0;
        return rangeOf(range.start().offset() + shift, range.end().offset() + shift);
    }

    /** Returns the offset of the line's terminator, or of the end of the text. */
    private int endOfLine(int line) {
        if (line + 1 == lineStarts.size()) {
            return text.length();
        }
        int nextLine = lineStarts.get(line + 1);
        return text.startsWith("\r\n", nextLine - 2) ? nextLine - 2 : nextLine - 1;
    }

    private static List<Integer> findLineStarts(String text) {
        List<Integer> starts = new ArrayList<>(List.of(0));
        for (int offset = 0; offset < text.length(); offset++) {
            char character = text.charAt(offset);
            if (character == '\n' || (character == '\r' && !text.startsWith("\n", offset + 1))) {
                starts.add(offset + 1);
            }
        }
        return starts;
    }
}
