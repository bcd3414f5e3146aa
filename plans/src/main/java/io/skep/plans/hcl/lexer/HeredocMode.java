package io.skep.plans.hcl.lexer;

import org.jspecify.annotations.Nullable;

/**
 * The lexer mode for heredocs and bare templates (templates without enclosing quotes, such as a template file). Reads a
 * heredoc line by line up to the line that contains only its marker, and a bare template up to the end of the input.
 */
final class HeredocMode implements Lexer.Mode {
    /** The word that ends the heredoc, such as {@code EOT}, or null for a bare template. */
    private final @Nullable String marker;

    private final int startOffset;
    private final int markerEnd;

    private HeredocMode(@Nullable String marker, int startOffset, int markerEnd) {
        this.marker = marker;
        this.startOffset = startOffset;
        this.markerEnd = markerEnd;
    }

    static HeredocMode bare() {
        return new HeredocMode(/* marker= */ null, /* startOffset= */ 0, /* markerEnd= */ 0);
    }

    /** Enters heredoc mode if the input continues with {@code <<}, a marker and a newline. Returns whether it did. */
    static boolean tryOpen(Lexer lexer) {
        String text = lexer.text();
        int nameStart = lexer.offset() + (lexer.peek(2) == '-' ? 3 : 2);
        if (nameStart >= text.length() || !Identifiers.startsAt(text, nameStart)) {
            return false;
        }
        int nameEnd = Identifiers.findEnd(text, nameStart);
        int textEnd = nameEnd;
        while (text.startsWith(" ", textEnd) || text.startsWith("\t", textEnd)) {
            textEnd++;
        }
        int lineEnd =
                text.startsWith("\r\n", textEnd) ? textEnd + 2 : text.startsWith("\n", textEnd) ? textEnd + 1 : -1;
        if (lineEnd < 0) {
            return false;
        }
        if (textEnd > nameEnd) {
            lexer.reporter()
                    .lexerError(
                            "Space after heredoc marker",
                            "The line must end right after " + text.substring(lexer.offset(), nameEnd)
                                    + ". Remove the spaces that follow it.",
                            lexer.offset(),
                            textEnd);
        }
        Lexer.Mode mode = new HeredocMode(text.substring(nameStart, nameEnd), lexer.offset(), nameEnd);
        lexer.emit(TokenKind.HEREDOC_OPEN, lineEnd);
        lexer.pushMode(mode);
        return true;
    }

    @Override
    public void step(Lexer lexer) {
        String text = lexer.text();
        int start = lexer.offset();
        if (marker != null && text.charAt(start - 1) == '\n' && isMarkerLine(text, start)) {
            lexer.emit(TokenKind.HEREDOC_CLOSE, text.indexOf(marker, start) + marker.length());
            lexer.popMode();
            return;
        }
        int end = start;
        while (end < text.length() && !opensSequence(text, end)) {
            end += Escapes.lengthAt(text, end, /* quoted= */ false);
            if (text.charAt(end - 1) == '\n') {
                break;
            }
        }
        if (end > start) {
            lexer.emit(TokenKind.TEXT, end);
        } else {
            lexer.openSequence();
        }
    }

    private static boolean opensSequence(String text, int offset) {
        char first = text.charAt(offset);
        return (first == '$' || first == '%') && text.startsWith("{", offset + 1);
    }

    private boolean isMarkerLine(String text, int start) {
        return matchMarker(text, start) == MarkerMatch.MARKER_ONLY;
    }

    private enum MarkerMatch {
        NO_MARKER,
        MARKER_ONLY,
        MARKER_WITH_TRAILING_TEXT
    }

    private MarkerMatch matchMarker(String text, int start) {
        int first = start;
        while (first < text.length() && (text.charAt(first) == ' ' || text.charAt(first) == '\t')) {
            first++;
        }
        if (marker == null || !text.startsWith(marker, first)) {
            return MarkerMatch.NO_MARKER;
        }
        int last = first + marker.length();
        while (last < text.length()
                && (text.charAt(last) == ' ' || text.charAt(last) == '\t' || text.charAt(last) == '\r')) {
            last++;
        }
        return last == text.length() || text.charAt(last) == '\n'
                ? MarkerMatch.MARKER_ONLY
                : MarkerMatch.MARKER_WITH_TRAILING_TEXT;
    }

    @Override
    public void reportUnclosed(Lexer lexer) {
        int nearMissOffset = findMarkerWithTrailingText(lexer.text());
        String hint = nearMissOffset < 0
                ? ""
                : " Line "
                        + lexer.reporter()
                                .range(nearMissOffset, nearMissOffset)
                                .start()
                                .line() + " starts with the marker but has more text after it."
                        + " Nothing may follow the marker, not even a comma or a bracket.";
        lexer.reporter()
                .unclosedAtEndOfInput(
                        "Unclosed heredoc",
                        "The file ends before this heredoc is closed. Add a line that contains only \"" + marker + "\"."
                                + hint,
                        startOffset,
                        markerEnd);
    }

    private int findMarkerWithTrailingText(String text) {
        for (int lineEnd = markerEnd; lineEnd >= 0 && lineEnd < text.length(); ) {
            int start = lineEnd + 1;
            if (matchMarker(text, start) == MarkerMatch.MARKER_WITH_TRAILING_TEXT) {
                return start;
            }
            lineEnd = text.indexOf('\n', start);
        }
        return -1;
    }

    @Override
    public TokenKind closingKind() {
        return TokenKind.HEREDOC_CLOSE;
    }

    @Override
    public int startOffset() {
        return startOffset;
    }
}
