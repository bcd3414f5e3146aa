package io.skep.plans.hcl.lexer;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import java.util.HashSet;
import java.util.Set;

/**
 * Collects what lexer and parser find wrong, and keeps back what only follows from something already said: parser errors on a line the
 * lexer complained about, and complaints about the end of the file when something unclosed has swallowed the rest of it.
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

    /** An error found by the lexer. */
    void lexical(String summary, String detail, int start, int end) {
        if (isFull()) {
            return;
        }
        errors++;
        SourceRange place = range(start, end);
        linesTheLexerReported.add(place.start().line());
        diagnostics.error(summary, detail, place);
    }

    /** An error found by the lexer that left nothing of the file to go on with. */
    void swallowed(String summary, String detail, int start, int end) {
        restIsSwallowed = true;
        lexical(summary, detail, start, end);
    }

    /** An error found by the parser. */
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

    /** From here on nothing more is reported. */
    public void stop() {
        stopped = true;
    }

    /** Whether there are so many errors that the text is not HCL at all. Further ones are dropped. */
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
