package io.skep.plans.hcl.lexer;

/**
 * The lexer mode for the content of a quoted string. The mode ends at the end of the line, even if the closing quote is
 * missing.
 */
final class QuotedMode implements Lexer.Mode {
    private static final String UNCLOSED_DETAIL =
            "There is no closing quote (\") before the end of the line. A quoted string cannot span lines."
                    + " Write \"\\n\" for a line break, or use a heredoc (<<EOT) for multi-line text.";

    private final int startOffset;

    private QuotedMode(int startOffset) {
        this.startOffset = startOffset;
    }

    static void open(Lexer lexer) {
        Lexer.Mode mode = new QuotedMode(lexer.offset());
        lexer.emit(TokenKind.QUOTE_OPEN, lexer.offset() + 1);
        lexer.pushMode(mode);
    }

    @Override
    public void step(Lexer lexer) {
        String text = lexer.text();
        int end = lexer.offset();
        while (end < text.length() && !endsTextAt(text, end)) {
            end += Escapes.lengthAt(text, end, true);
        }
        if (end > lexer.offset()) {
            lexer.emit(TokenKind.TEXT, Math.min(end, text.length()));
            return;
        }
        switch (text.charAt(end)) {
            case '"' -> {
                lexer.emit(TokenKind.QUOTE_CLOSE, end + 1);
                lexer.popMode();
            }
            case '\r', '\n' -> recoverAtEndOfLine(lexer);
            default -> lexer.openSequence();
        }
    }

    private static boolean endsTextAt(String text, int offset) {
        return switch (text.charAt(offset)) {
            case '"', '\n' -> true;
            case '\r' -> text.startsWith("\n", offset + 1);
            case '$', '%' -> text.startsWith("{", offset + 1);
            default -> false;
        };
    }

    private void recoverAtEndOfLine(Lexer lexer) {
        lexer.unwindThrough(reportUnterminated(lexer));
    }

    /**
     * Reports that the line ends inside this string, and returns the mode of the outermost string that was opened on
     * this line.
     *
     * <p>If this string is nested in another one, the likely mistake is a missing brace, as in <code>"${a"</code>: the
     * quote that was meant to close the outer string opened this one. The missing brace is then reported instead.
     */
    private Lexer.Mode reportUnterminated(Lexer lexer) {
        Lexer.Mode outermost = this;
        Lexer.Mode sequence = this;
        Lexer.Mode inner = this;
        int lineStart = lexer.text().lastIndexOf('\n', lexer.offset() - 1) + 1;
        for (Lexer.Mode mode : lexer.modes()) {
            if (mode.startOffset() < lineStart) {
                break;
            }
            if (mode instanceof QuotedMode && !mode.equals(this)) {
                outermost = mode;
                sequence = inner;
            }
            inner = mode;
        }
        if (outermost.equals(this)) {
            lexer.reporter().lexerError("Unclosed string", UNCLOSED_DETAIL, startOffset, lexer.offset());
        } else {
            lexer.reporter()
                    .lexerError(
                            "Unclosed template sequence",
                            "There is no closing brace \"}\" for this \"${\" or \"%{\" before the end of the line.",
                            sequence.startOffset(),
                            sequence.startOffset() + 2);
        }
        return outermost;
    }

    @Override
    public void reportUnclosed(Lexer lexer) {
        reportUnterminated(lexer);
    }

    @Override
    public TokenKind closingKind() {
        return TokenKind.QUOTE_CLOSE;
    }

    @Override
    public int startOffset() {
        return startOffset;
    }
}
