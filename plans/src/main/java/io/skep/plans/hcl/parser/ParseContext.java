package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.hcl.lexer.Lexer;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * One parse: the tokens, where errors go, and the parsers of each level, which call each other through here. Construct after construct
 * is read by recursive descent, to a limited depth so that no input overflows the stack.
 */
final class ParseContext {
    /** More than anyone nests by hand. */
    static final int DEEPEST = 200;

    final TokenStream tokens;
    final SyntaxErrors reporter;
    final Escapes escapes;
    final ExpressionParser expressions;
    final TermParser terms;
    final TraversalParser traversals;
    final CollectionParser collections;
    final ForParser loops;
    final CallParser calls;
    final TemplateParser templates;
    final BodyParser bodies;
    private int depth;

    private ParseContext(TokenStream tokens, SyntaxErrors reporter) {
        this.tokens = tokens;
        this.reporter = reporter;
        this.escapes = new Escapes(reporter);
        this.expressions = new ExpressionParser(this);
        this.terms = new TermParser(this);
        this.traversals = new TraversalParser(this);
        this.collections = new CollectionParser(this);
        this.loops = new ForParser(this);
        this.calls = new CallParser(this);
        this.templates = new TemplateParser(this);
        this.bodies = new BodyParser(this);
    }

    static ParseContext ofFile(SourceFragment fragment, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.code(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, true), reporter);
    }

    static ParseContext ofExpression(SourceFragment fragment, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.code(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, false), reporter);
    }

    static ParseContext ofTemplate(SourceFragment fragment, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(fragment, diagnostics);
        List<Token> tokens = Lexer.template(fragment.text(), reporter);
        return new ParseContext(new TokenStream(fragment.text(), tokens, true), reporter);
    }

    /** Goes one level down; every call is paired with {@link #leave} in a finally block. */
    void enter() {
        depth++;
        if (depth > DEEPEST) {
            reporter.error(
                    "Nested too deeply",
                    "Expressions and blocks may be nested up to " + DEEPEST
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

    /** Reads a token of this kind or reports and gives up. */
    Token expect(TokenKind kind, String summary, String detail) {
        if (!tokens.at(kind)) {
            throw fail(summary, detail);
        }
        return tokens.read();
    }

    /** Where the file ends or an attribute begins inside brackets, the bracket is the place to show. */
    void refuseEnd(Token open, String what) {
        Token next = tokens.peek();
        boolean attribute =
                next.kind() == TokenKind.NAME && tokens.second().kind() == TokenKind.ASSIGN && !what.equals("object");
        if (next.kind() == TokenKind.END || attribute || next.kind() == TokenKind.ASSIGN) {
            if (next.kind() == TokenKind.END && reporter.restIsSwallowed()) {
                throw new ParseAbort();
            }
            String place = next.kind() == TokenKind.END
                    ? "the end of the file"
                    : "line " + range(next).start().line() + ", where an attribute seems to begin";
            throw fail(Diagnostic.error(
                    "Unclosed " + what,
                    "There is nothing to close this " + what + " before " + place + ".",
                    range(open)));
        }
    }

    /** Reports an error at the next token, telling what stands there; the result is to be thrown. */
    ParseAbort fail(String summary, String detail) {
        Token found = tokens.peek();
        return fail(Diagnostic.error(summary, detail + " Found here: " + tokens.describe(found) + ".", range(found)));
    }

    /** Reports an error; the result is to be thrown. */
    ParseAbort fail(Diagnostic diagnostic) {
        reporter.add(diagnostic);
        return new ParseAbort();
    }
}
