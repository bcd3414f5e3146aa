package io.skep.plans.hcl.lexer;

/**
 * The lexer mode for HCL code: a whole file, or the part of a template between <code>${</code> and its closing brace.
 */
final class CodeMode implements Lexer.Mode {
    /** Far longer than any real number. Keeps malicious input from causing unbounded arithmetic. */
    private static final int MAX_NUMBER_LENGTH = 1000;

    private static final int MAX_EXPONENT = 1000;

    private final boolean inTemplate;
    private final int startOffset;
    private int braceDepth;

    private CodeMode(boolean inTemplate, int startOffset) {
        this.inTemplate = inTemplate;
        this.startOffset = startOffset;
    }

    static CodeMode ofFile() {
        return new CodeMode(/* inTemplate= */ false, /* startOffset= */ 0);
    }

    static CodeMode ofSequence(int startOffset) {
        return new CodeMode(/* inTemplate= */ true, startOffset);
    }

    @Override
    public void step(Lexer lexer) {
        char next = lexer.peek(0);
        switch (next) {
            case ' ', '\t' -> lexer.skip(1);
            case '\n' -> lexer.emit(TokenKind.NEWLINE, lexer.offset() + 1);
            case '\r' -> scanCarriageReturn(lexer);
            case '#' -> CommentScanner.skipLineComment(lexer);
            case '/' -> scanSlash(lexer);
            case '"' -> QuotedMode.open(lexer);
            case '{' -> {
                braceDepth++;
                emitSingleChar(lexer, TokenKind.BRACE_OPEN);
            }
            case '}' -> scanClosingBrace(lexer);
            default -> scanOther(lexer, next);
        }
    }

    private void scanClosingBrace(Lexer lexer) {
        if (inTemplate && braceDepth == 0) {
            emitSingleChar(lexer, TokenKind.SEQUENCE_CLOSE);
            lexer.popMode();
            return;
        }
        braceDepth = Math.max(0, braceDepth - 1);
        emitSingleChar(lexer, TokenKind.BRACE_CLOSE);
    }

    private void scanOther(Lexer lexer, char next) {
        if (inTemplate && braceDepth == 0 && lexer.isAt("~}")) {
            lexer.emit(TokenKind.SEQUENCE_CLOSE, lexer.offset() + 2);
            lexer.popMode();
        } else if (Identifiers.startsAt(lexer.text(), lexer.offset())) {
            lexer.emit(TokenKind.NAME, Identifiers.findEnd(lexer.text(), lexer.offset()));
        } else if (isDigit(next)) {
            scanNumber(lexer);
        } else if (lexer.isAt("<<") && HeredocMode.tryOpen(lexer)) {
            return;
        } else {
            // This "<<" opens no valid heredoc. Report that, unless the user probably meant a shift, as in 1 << 2.
            if (lexer.isAt("<<") && !isBeforeNumber(lexer)) {
                lexer.reporter()
                        .lexerError(
                                "Invalid heredoc",
                                "A heredoc starts with <<EOT or <<-EOT, without spaces or quotes, at the end of a line."
                                        + " Its text follows on the next lines, and ends with a line that has only EOT.",
                                lexer.offset(),
                                lexer.offset() + 2);
            }
            SymbolScanner.scan(lexer);
        }
    }

    private static boolean isBeforeNumber(Lexer lexer) {
        int digit = lexer.offset() + "<< ".length();
        return lexer.isAt("<< ")
                && digit < lexer.text().length()
                && isDigit(lexer.text().charAt(digit));
    }

    private static void scanSlash(Lexer lexer) {
        if (lexer.peek(1) == '/') {
            CommentScanner.skipLineComment(lexer);
        } else if (lexer.peek(1) == '*') {
            CommentScanner.skipBlockComment(lexer);
        } else {
            emitSingleChar(lexer, TokenKind.OPERATOR);
        }
    }

    private static void scanCarriageReturn(Lexer lexer) {
        if (lexer.peek(1) == '\n') {
            lexer.emit(TokenKind.NEWLINE, lexer.offset() + 2);
        } else {
            SymbolScanner.scan(lexer);
        }
    }

    private static void emitSingleChar(Lexer lexer, TokenKind kind) {
        lexer.emit(kind, lexer.offset() + 1);
    }

    @Override
    public void reportUnclosed(Lexer lexer) {
        lexer.reporter()
                .unclosedAtEndOfInput(
                        "Unclosed template sequence",
                        "There is no closing brace \"}\" for this \""
                                + lexer.text().substring(startOffset, startOffset + 2)
                                + "\". To use these characters literally, write \""
                                + lexer.text().charAt(startOffset)
                                + lexer.text().substring(startOffset, startOffset + 2) + "\".",
                        startOffset,
                        startOffset + 2);
    }

    @Override
    public TokenKind closingKind() {
        return TokenKind.SEQUENCE_CLOSE;
    }

    @Override
    public int startOffset() {
        return startOffset;
    }

    /** Scans numbers such as {@code 12}, {@code 1.5} and {@code 2e-3}. A leading sign is a separate operator token. */
    private static void scanNumber(Lexer lexer) {
        String text = lexer.text();
        int start = lexer.offset();
        int end = skipDigits(text, start);
        int exponentStart = -1;
        if (charAt(text, end) == '.' && isDigit(charAt(text, end + 1))) {
            end = skipDigits(text, end + 1);
        }
        if (charAt(text, end) == 'e' || charAt(text, end) == 'E') {
            int signLength = charAt(text, end + 1) == '+' || charAt(text, end + 1) == '-' ? 1 : 0;
            if (isDigit(charAt(text, end + 1 + signLength))) {
                exponentStart = end + 1;
                end = skipDigits(text, end + 1 + signLength);
            }
        }
        emitNumber(lexer, start, exponentStart, end);
    }

    private static void emitNumber(Lexer lexer, int start, int exponentStart, int end) {
        String text = lexer.text();
        int suffixEnd = end < text.length() ? Identifiers.findEnd(text, end) : end;
        if (suffixEnd > end && text.charAt(end) != '-') {
            lexer.reporter()
                    .lexerError(
                            "Invalid number",
                            "A number consists of decimal digits, with \".\" before a fraction and \"e\" before an exponent."
                                    + " A name or unit cannot follow it directly. Write a value with a unit in quotes.",
                            start,
                            suffixEnd);
            lexer.emit(TokenKind.INVALID, suffixEnd);
        } else if (end - start > MAX_NUMBER_LENGTH
                || (exponentStart >= 0 && isExponentTooLarge(text.substring(exponentStart, end)))) {
            lexer.reporter()
                    .lexerError(
                            "Number out of range",
                            "Numbers may have up to " + MAX_NUMBER_LENGTH + " digits and exponents up to "
                                    + MAX_EXPONENT + ".",
                            start,
                            end);
            lexer.emit(TokenKind.INVALID, end);
        } else {
            lexer.emit(TokenKind.NUMBER, end);
        }
    }

    private static boolean isExponentTooLarge(String exponent) {
        return exponent.length() > 5 || Math.abs(Integer.parseInt(exponent)) > MAX_EXPONENT;
    }

    private static int skipDigits(String text, int start) {
        int end = start;
        while (isDigit(charAt(text, end))) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static char charAt(String text, int index) {
        return index < text.length() ? text.charAt(index) : '\0';
    }
}
