package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.Template;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.hcl.syntax.TemplateWrap;
import io.skep.plans.text.SourceRange;
import java.util.List;

/** Quoted strings, heredocs and bare templates. */
final class TemplateParser {
    private final ParseContext grammar;

    TemplateParser(ParseContext grammar) {
        this.grammar = grammar;
    }

    Expression quoted() {
        Token open = grammar.tokens.read();
        // Nearly all strings are one piece of text.
        if (grammar.tokens.at(TokenKind.TEXT) && grammar.tokens.second().kind() == TokenKind.QUOTE_CLOSE) {
            String text = grammar.escapes.resolve(grammar.tokens.fullText(), grammar.tokens.read(), true);
            return new Literal.Text(text, grammar.range(open, grammar.tokens.read()));
        }
        List<TemplatePiece> pieces = TemplatePieceReader.read(grammar, TokenKind.QUOTE_CLOSE, true, false);
        Token close = grammar.tokens.read();
        return unwrapped(pieces, grammar.range(open, close));
    }

    Expression heredoc() {
        Token open = grammar.tokens.read();
        boolean dedent = grammar.tokens.written(open).startsWith("<<-");
        List<TemplatePiece> pieces = TemplatePieceReader.read(grammar, TokenKind.HEREDOC_CLOSE, false, dedent);
        Token close = grammar.tokens.read();
        return expression(pieces, grammar.range(open, close));
    }

    /** All the tokens as one template. */
    Expression bare() {
        List<TemplatePiece> pieces = TemplatePieceReader.read(grammar, TokenKind.END, false, false);
        return unwrapped(
                pieces, grammar.reporter.range(0, grammar.tokens.fullText().length()));
    }

    /** What stands after <code>%{</code>, without the closing brace. */
    TemplatePiece directive(Token open) {
        SourceRange range = grammar.range(open);
        Token keyword = grammar.tokens.peek();
        String name = keyword.kind() == TokenKind.NAME ? grammar.tokens.written(keyword) : "";
        return switch (name) {
            case "for" -> new TemplatePiece.For(grammar.loops.intro(), range);
            case "if" -> {
                grammar.tokens.read();
                yield new TemplatePiece.If(grammar.expressions.parse(), range);
            }
            case "else" -> keyword(new TemplatePiece.Else(range));
            case "endif" -> keyword(new TemplatePiece.EndIf(range));
            case "endfor" -> keyword(new TemplatePiece.EndFor(range));
            default ->
                throw grammar.fail(
                        "Invalid template directive",
                        "After \"%{\" one of if, else, endif, for and endfor must follow. To get the characters \"%{\" as they"
                                + " are, write \"%%{\".");
        };
    }

    private TemplatePiece keyword(TemplatePiece piece) {
        grammar.tokens.read();
        return piece;
    }

    /** A template that is one interpolation and nothing else has that interpolation's value. */
    private Expression unwrapped(List<TemplatePiece> pieces, SourceRange range) {
        boolean sole = pieces.size() == 1;
        return sole && pieces.getFirst() instanceof TemplatePiece.Value value
                ? new TemplateWrap(value.expression(), range)
                : expression(pieces, range);
    }

    private Expression expression(List<TemplatePiece> pieces, SourceRange range) {
        List<TemplatePart> parts = new TemplateTreeBuilder(grammar, pieces).build();
        if (parts.isEmpty()) {
            return new Literal.Text("", range);
        }
        if (parts.size() == 1 && parts.getFirst() instanceof TemplatePart.Text text) {
            return new Literal.Text(text.value(), range);
        }
        return new Template(parts, range);
    }
}
