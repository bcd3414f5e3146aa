package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.hcl.lexer.Lexer;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * The state of one parse: the token stream, the error reporter, and the recursive-descent parsers for each construct,
 * which call each other through this object. Nesting depth is limited so that no input can overflow the stack.
 */
final class ParseContext {
    /** The nesting limit, far above what handwritten files need. */
    static final int MAX_DEPTH = 200;

    final Dialect dialect;
    final TokenStream tokens;
    final SyntaxErrors reporter;
    final Escapes escapes;
    final ExpressionParser expressions;
    final TermParser terms;
    final CollectionParser collections;
    final ForParser forExpressions;
    final TemplateParser templates;
    final BodyParser bodies;

    /** Whether the value being parsed is a module call's {@code providers}, whose keys are names such as {@code aws.west}. */
    boolean inProviderMap;

    /** The type of the innermost block, or empty at the top level. */
    String blockType = "";

    private int depth;

    private ParseContext(TokenStream tokens, SyntaxErrors reporter, Dialect dialect) {
        this.dialect = dialect;
        this.tokens = tokens;
        this.reporter = reporter;
        this.escapes = new Escapes(reporter);
        this.expressions = new ExpressionParser(this);
        this.terms = new TermParser(this);
        this.collections = new CollectionParser(this);
        this.forExpressions = new ForParser(this);
        this.templates = new TemplateParser(this);
        this.bodies = new BodyParser(this);
    }

    static ParseContext ofFile(SourceFragment fragment, Dialect dialect, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.tokenizeCode(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, true), reporter, dialect);
    }

    static ParseContext ofExpression(SourceFragment fragment, Dialect dialect, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.tokenizeCode(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, false), reporter, dialect);
    }

    static ParseContext ofTemplate(SourceFragment fragment, Dialect dialect, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.tokenizeTemplate(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, true), reporter, dialect);
    }

    /** Enters one nesting level. Every call must be paired with {@link #leave} in a finally block. */
    void enter() {
        depth++;
        if (depth > MAX_DEPTH) {
            reporter.error(
                    "Nested too deeply",
                    "Expressions and blocks may be nested up to " + MAX_DEPTH
                            + " levels deep. Use locals to split this up.",
                    range(tokens.peek()));
            reporter.stop();
            tokens.jumpTo(tokens.size() - 1);
            throw new ParseAbort();
        }
    }

    void leave() {
        depth--;
    }

    SourceRange range(Token token) {
        return reporter.range(token);
    }

    SourceRange range(Token first, Token last) {
        return reporter.range(first.start(), last.end());
    }

    /** Consumes a token of the given kind, or reports an error and aborts. */
    Token expect(TokenKind kind, String summary, String detail) {
        if (!tokens.isAt(kind)) {
            throw fail(summary, detail);
        }
        return tokens.read();
    }

    /**
     * Reports an error and aborts parsing if the file ends, or a new attribute starts, while a bracket is still open.
     * The error points at the opening bracket.
     */
    void failIfUnclosed(Token open, String construct) {
        Token next = tokens.peek();
        boolean atAttribute = next.kind() == TokenKind.NAME
                && tokens.peekSecond().kind() == TokenKind.ASSIGN
                && !construct.equals("object");
        if (next.kind() == TokenKind.END || atAttribute || next.kind() == TokenKind.ASSIGN) {
            if (next.kind() == TokenKind.END && reporter.isInputExhausted()) {
                throw new ParseAbort();
            }
            String location = next.kind() == TokenKind.END
                    ? "the end of the file"
                    : "line " + range(next).start().line() + ", where an attribute seems to begin";
            throw fail(Diagnostic.error(
                    "Unclosed " + construct,
                    "This " + construct + " is not closed before " + location + ".",
                    range(open)));
        }
    }

    /** Reports an error that describes the next token, and returns the exception for the caller to throw. */
    ParseAbort fail(String summary, String detail) {
        Token found = tokens.peek();
        return fail(Diagnostic.error(summary, detail + " Found here: " + tokens.describe(found) + ".", range(found)));
    }

    /** Reports an error and returns the exception for the caller to throw. */
    ParseAbort fail(Diagnostic diagnostic) {
        reporter.add(diagnostic);
        return new ParseAbort();
    }

    /** Aborts parsing of an invalid construct after its error has been reported. Caught where the parser can recover. */
    static final class ParseAbort extends RuntimeException {
        private static final long serialVersionUID = 1;

        ParseAbort() {
            super("reported", null, false, false);
        }
    }
}
