package io.skep.plans.hcl.lexer;

/**
 * The lexer mode for HCL code: a whole file, or the part of a template between <code>${</code> and its closing brace.
 */
final class CodeMode implements Lexer.Mode {
    private final boolean inTemplate;
    private final int startOffset;
    private int braceDepth;

    private CodeMode(boolean inTemplate, int startOffset) {
        this.inTemplate = inTemplate;
        this.startOffset = startOffset;
    }

    static CodeMode ofFile() {
        return new CodeMode(false, 0);
    }

    static CodeMode ofSequence(int startOffset) {
        return new CodeMode(true, startOffset);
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
        } else if (next >= '0' && next <= '9') {
            NumberScanner.scan(lexer);
        } else if (lexer.isAt("<<") && HeredocMode.tryOpen(lexer)) {
            return;
        } else {
            SymbolScanner.scan(lexer);
        }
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
}
