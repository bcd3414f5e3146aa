package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    /** Builds a tree from flat template pieces by nesting content inside its directives and merging adjacent text. */
    private static final class TemplateTreeBuilder {
        private final ParseContext context;
        private final List<TemplatePiece> pieces;
        private int position;

        TemplateTreeBuilder(ParseContext context, List<TemplatePiece> pieces) {
            this.context = context;
            this.pieces = pieces;
        }

        List<TemplatePart> build() {
            List<TemplatePart> parts = buildParts(null);
            if (position < pieces.size()) {
                throw context.fail(misplacedError(pieces.get(position)));
            }
            return parts;
        }

        /** Builds parts up to the first piece that ends the enclosing directive or starts its else branch. */
        private List<TemplatePart> buildParts(@Nullable TemplatePiece enclosing) {
            context.enter();
            try {
                List<TemplatePart> parts = new ArrayList<>();
                while (position < pieces.size()) {
                    TemplatePiece piece = pieces.get(position);
                    switch (piece) {
                        case TemplatePiece.Text _ -> appendMergedText(parts);
                        case TemplatePiece.Interpolation value -> {
                            position++;
                            parts.add(new TemplatePart.Interpolation(value.expression(), value.range()));
                        }
                        case TemplatePiece.If conditional -> parts.add(buildIfDirective(conditional));
                        case TemplatePiece.For loop -> parts.add(buildForDirective(loop));
                        case TemplatePiece.Else _, TemplatePiece.EndIf _, TemplatePiece.EndFor _ -> {
                            return parts;
                        }
                    }
                }
                if (enclosing != null) {
                    throw context.fail(unclosedError(enclosing));
                }
                return parts;
            } finally {
                context.leave();
            }
        }

        private void appendMergedText(List<TemplatePart> parts) {
            StringBuilder joined = new StringBuilder();
            SourceRange range = pieces.get(position).range();
            while (position < pieces.size() && pieces.get(position) instanceof TemplatePiece.Text text) {
                joined.append(text.value());
                range = range.to(text.range());
                position++;
            }
            if (!joined.isEmpty()) {
                parts.add(new TemplatePart.Text(joined.toString(), range));
            }
        }

        private TemplatePart buildIfDirective(TemplatePiece.If conditional) {
            position++;
            List<TemplatePart> whenTrue = buildParts(conditional);
            List<TemplatePart> whenFalse = List.of();
            if (pieces.get(position) instanceof TemplatePiece.Else) {
                position++;
                whenFalse = buildParts(conditional);
            }
            TemplatePiece end = pieces.get(position);
            if (!(end instanceof TemplatePiece.EndIf)) {
                throw context.fail(misplacedError(end));
            }
            position++;
            return new TemplatePart.IfDirective(
                    conditional.condition(),
                    whenTrue,
                    whenFalse,
                    conditional.range().to(end.range()));
        }

        private TemplatePart buildForDirective(TemplatePiece.For loop) {
            position++;
            List<TemplatePart> body = buildParts(loop);
            TemplatePiece end = pieces.get(position);
            if (!(end instanceof TemplatePiece.EndFor)) {
                throw context.fail(misplacedError(end));
            }
            position++;
            LoopHeader header = loop.header();
            return new TemplatePart.ForDirective(header, body, loop.range().to(end.range()));
        }

        private static Diagnostic unclosedError(TemplatePiece directive) {
            boolean loop = directive instanceof TemplatePiece.For;
            return Diagnostic.error(
                    "Unclosed template directive",
                    "This directive has no matching \"%{ " + (loop ? "endfor" : "endif")
                            + " }\" before the end of the template.",
                    directive.range());
        }

        private static Diagnostic misplacedError(TemplatePiece piece) {
            return switch (piece) {
                case TemplatePiece.EndFor _ -> misplacedError(piece, "endfor", "for");
                case TemplatePiece.EndIf _ -> misplacedError(piece, "endif", "if");
                case TemplatePiece.Else _ -> misplacedError(piece, "else", "if");
                case TemplatePiece.Text _, TemplatePiece.Interpolation _, TemplatePiece.If _, TemplatePiece.For _ ->
                    throw new IllegalStateException("Not an else, endif or endfor directive");
            };
        }

        private static Diagnostic misplacedError(TemplatePiece piece, String keyword, String openingKeyword) {
            return Diagnostic.error(
                    "Unexpected template directive",
                    "This \"" + keyword + "\" has no matching \"%{ " + openingKeyword + " }\".",
                    piece.range());
        }
    }
}
