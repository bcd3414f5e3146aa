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
    private final Set<Integer> linesTheLexerReported = new HashSet<>();
    private boolean restIsSwallowed;
    private boolean stopped;
    private int errors;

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
    void lexical(String summary, String detail, int start, int end) {
        if (isFull()) {
            return;
        }
        errors++;
        SourceRange place = range(start, end);
        linesTheLexerReported.add(place.start().line());
        diagnostics.error(summary, detail, place);
    }

    /** Reports a lexer error for an unclosed construct that consumed the rest of the input. */
    void swallowed(String summary, String detail, int start, int end) {
        restIsSwallowed = true;
        lexical(summary, detail, start, end);
    }

    /** Reports a parser error. */
    public void error(String summary, String detail, SourceRange place) {
        add(Diagnostic.error(summary, detail, place));
    }

    public void add(Diagnostic diagnostic) {
        SourceRange place = diagnostic.subject().orElseThrow();
        boolean follows = linesTheLexerReported.contains(place.start().line())
                || (restIsSwallowed && place.end().offset() >= endOffset());
        if (!stopped && !follows && !isFull()) {
            errors++;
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
    boolean isFull() {
        return errors >= MAX_ERRORS;
    }

    public boolean restIsSwallowed() {
        return restIsSwallowed;
    }

    private int endOffset() {
        int length = fragment.text().length();
        return fragment.range(length, length).end().offset();
    }
}
