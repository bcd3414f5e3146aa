package io.skep.plans.hcl.lexer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Splits HCL text into tokens in linear time. The meaning of a character depends on its context, so the lexer keeps a
 * stack of modes. Each step of the top mode either consumes at least one character or ends that mode.
 */
public final class Lexer {
    /** The scanning rules for one context, such as code, a quoted string or a heredoc. */
    interface Mode {
        void step(Lexer lexer);

        /** Reports that the input ended inside this mode. Called only on the top mode. */
        void reportUnclosed(Lexer lexer);

        /** Returns the kind of closing token to synthesize if this mode ends prematurely. */
        TokenKind closingKind();

        /** Returns the offset at which this mode was entered. */
        int startOffset();
    }

    private static final int MAX_TOKENS = 2_000_000;

    private final String text;
    private final SyntaxErrors reporter;
    private final List<Token> tokens = new ArrayList<>();
    private final Deque<Mode> modes = new ArrayDeque<>();
    private int offset;

    private Lexer(String text, SyntaxErrors reporter) {
        this.text = text;
        this.reporter = reporter;
    }

    /** Tokenizes a file or an expression. */
    public static List<Token> tokenizeCode(String text, SyntaxErrors reporter) {
        Lexer lexer = new Lexer(text, reporter);
        return lexer.run(CodeMode.ofFile());
    }

    /** Tokenizes a bare template, in which all text up to the first <code>${</code> or <code>%{</code> is literal. */
    public static List<Token> tokenizeTemplate(String text, SyntaxErrors reporter) {
        Lexer lexer = new Lexer(text, reporter);
        return lexer.run(HeredocMode.bare());
    }

    private List<Token> run(Mode initialMode) {
        modes.push(initialMode);
        while (offset < text.length()) {
            modes.getFirst().step(this);
            if (tokens.size() > MAX_TOKENS) {
                reporter.lexerError(
                        "File too large",
                        "A file may hold at most 2,000,000 names, values and symbols.",
                        offset,
                        offset);
            }
            if (tokens.size() > MAX_TOKENS || reporter.isLimitReached()) {
                reporter.stop();
                return List.of(new Token(TokenKind.END, text.length(), text.length()));
            }
        }
        if (modes.size() > 1) {
            modes.getFirst().reportUnclosed(this);
        }
        while (modes.size() > 1) {
            emit(modes.pop().closingKind(), offset);
        }
        emit(TokenKind.END, offset);
        return tokens;
    }

    String text() {
        return text;
    }

    int offset() {
        return offset;
    }

    SyntaxErrors reporter() {
        return reporter;
    }

    Iterable<Mode> modes() {
        return modes;
    }

    void pushMode(Mode mode) {
        modes.push(mode);
    }

    void popMode() {
        modes.pop();
    }

    /** Pops all modes up to and including the given one, and synthesizes their closing tokens. */
    void unwindThrough(Mode outermost) {
        Mode mode;
        do {
            mode = modes.pop();
            emit(mode.closingKind(), offset);
        } while (!mode.equals(outermost));
    }

    boolean isAt(String expected) {
        return text.startsWith(expected, offset);
    }

    /** Returns the char at the given distance from the current offset, or NUL past the end of the input. */
    char peek(int ahead) {
        return offset + ahead < text.length() ? text.charAt(offset + ahead) : '\0';
    }

    void skip(int count) {
        offset += count;
    }

    /** Emits a token from the current offset to {@code end}, and advances to {@code end}. */
    void emit(TokenKind kind, int end) {
        tokens.add(new Token(kind, offset, end));
        offset = end;
    }

    /** Emits <code>${</code> or <code>%{</code>, which must be next in the input, and enters code mode. */
    void openSequence() {
        int startOffset = offset;
        TokenKind kind = peek(0) == '$' ? TokenKind.INTERPOLATION_OPEN : TokenKind.DIRECTIVE_OPEN;
        emit(kind, peek(2) == '~' ? offset + 3 : offset + 2);
        pushMode(CodeMode.ofSequence(startOffset));
    }
}
