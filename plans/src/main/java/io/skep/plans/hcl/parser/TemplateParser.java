package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.SourceRange;
import java.util.List;

/** Parses quoted strings, heredocs and bare templates (templates without enclosing quotes, such as a template file). */
final class TemplateParser {
    private final ParseContext context;

    TemplateParser(ParseContext context) {
        this.context = context;
    }

    Expression parseQuoted() {
        Token open = context.tokens.read();
        // Fast path: nearly all strings are a single text token.
        if (context.tokens.isAt(TokenKind.TEXT) && context.tokens.peekSecond().kind() == TokenKind.QUOTE_CLOSE) {
            String text = context.escapes.resolve(context.tokens.fullText(), context.tokens.read(), true);
            return new Literal.Text(text, context.range(open, context.tokens.read()));
        }
        List<TemplatePiece> pieces = TemplatePieceReader.read(context, TokenKind.QUOTE_CLOSE, true, false);
        Token close = context.tokens.read();
        return buildOrUnwrap(pieces, context.range(open, close));
    }

    Expression parseHeredoc() {
        Token open = context.tokens.read();
        boolean dedent = context.tokens.textOf(open).startsWith("<<-");
        List<TemplatePiece> pieces = TemplatePieceReader.read(context, TokenKind.HEREDOC_CLOSE, false, dedent);
        Token close = context.tokens.read();
        return buildExpression(pieces, context.range(open, close));
    }

    /** Parses all remaining tokens as one template. */
    Expression parseBare() {
        List<TemplatePiece> pieces = TemplatePieceReader.read(context, TokenKind.END, false, false);
        return buildOrUnwrap(
                pieces, context.reporter.range(0, context.tokens.fullText().length()));
    }

    /** Parses the directive after <code>%{</code>, without consuming the closing brace. */
    TemplatePiece parseDirective(Token open) {
        SourceRange range = context.range(open);
        Token keyword = context.tokens.peek();
        String name = keyword.kind() == TokenKind.NAME ? context.tokens.textOf(keyword) : "";
        return switch (name) {
            case "for" -> new TemplatePiece.For(context.forExpressions.parseHeader(), range);
            case "if" -> {
                context.tokens.read();
                yield new TemplatePiece.If(context.expressions.parse(), range);
            }
            case "else" -> consumeKeyword(new TemplatePiece.Else(range));
            case "endif" -> consumeKeyword(new TemplatePiece.EndIf(range));
            case "endfor" -> consumeKeyword(new TemplatePiece.EndFor(range));
            default ->
                throw context.fail(
                        "Invalid template directive",
                        "Expected one of if, else, endif, for or endfor after \"%{\"."
                                + " To use the characters \"%{\" literally, write \"%%{\".");
        };
    }

    private TemplatePiece consumeKeyword(TemplatePiece piece) {
        context.tokens.read();
        return piece;
    }

    /**
     * Builds the expression for a template. A template that consists of a single interpolation has the value of that
     * interpolation.
     */
    private Expression buildOrUnwrap(List<TemplatePiece> pieces, SourceRange range) {
        boolean singlePiece = pieces.size() == 1;
        return singlePiece && pieces.getFirst() instanceof TemplatePiece.Interpolation value
                ? new TemplateWrap(value.expression(), range)
                : buildExpression(pieces, range);
    }

    private Expression buildExpression(List<TemplatePiece> pieces, SourceRange range) {
        List<TemplatePart> parts = new TemplateTreeBuilder(context, pieces).build();
        if (parts.isEmpty()) {
            return new Literal.Text("", range);
        }
        if (parts.size() == 1 && parts.getFirst() instanceof TemplatePart.Text text) {
            return new Literal.Text(text.value(), range);
        }
        return new Template(parts, range);
    }
}
