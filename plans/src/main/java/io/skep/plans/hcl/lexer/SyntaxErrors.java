package io.skep.plans.hcl.lexer;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import java.util.HashSet;
import java.util.Set;

/**
 * Collects lexer and parser errors and suppresses follow-on errors: parser errors on a line that already has a lexer
 * error, and errors at the end of the file after an unclosed construct has consumed the remaining input.
 */
public final class SyntaxErrors {
    private static final int MAX_ERRORS = 25_000;

    private final SourceFragment fragment;
    private final Diagnostics diagnostics;
    private final Set<Integer> linesWithLexerErrors = new HashSet<>();
    private boolean isInputExhausted;
    private boolean stopped;
    private int errorCount;

    public SyntaxErrors(SourceFragment fragment, Diagnostics diagnostics) {
        this.fragment = fragment;
        this.diagnostics = diagnostics;
    }

    public SourceRange range(int start, int end) {
        return fragment.range(start, end);
    }

    public SourceRange range(Token token) {
        return fragment.range(token.start(), token.end());
    }

    /** Reports a lexer error. */
    void lexerError(String summary, String detail, int start, int end) {
        if (isLimitReached()) {
            return;
        }
        errorCount++;
        SourceRange subject = range(start, end);
        linesWithLexerErrors.add(subject.start().line());
        diagnostics.error(summary, detail, subject);
    }

    /** Reports a lexer error for an unclosed construct that consumed the rest of the input. */
    void unclosedAtEndOfInput(String summary, String detail, int start, int end) {
        isInputExhausted = true;
        lexerError(summary, detail, start, end);
    }

    /** Reports a parser error. */
    public void error(String summary, String detail, SourceRange subject) {
        add(Diagnostic.error(summary, detail, subject));
    }

    public void add(Diagnostic diagnostic) {
        SourceRange subject = diagnostic.subject().orElseThrow();
        boolean isFollowOn = linesWithLexerErrors.contains(subject.start().line())
                || (isInputExhausted && subject.end().offset() >= endOffset());
        if (!stopped && !isFollowOn && !isLimitReached()) {
            errorCount++;
            diagnostics.add(diagnostic);
        }
    }

    /** Suppresses all further parser errors. */
    public void stop() {
        stopped = true;
    }

    /**
     * Returns whether the error limit is reached, which means that the text is not HCL at all. Further errors are
     * dropped.
     */
    boolean isLimitReached() {
        return errorCount >= MAX_ERRORS;
    }

    public boolean isInputExhausted() {
        return isInputExhausted;
    }

    private int endOffset() {
        int length = fragment.text().length();
        return fragment.range(length, length).end().offset();
    }
}
