package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads a template's tokens into flat pieces, removes the indentation of an indented heredoc, and applies the {@code ~}
 * trim markers.
 */
final class TemplatePieceReader {
    private final ParseContext context;
    private final boolean quoted;
    private final List<TemplatePiece> pieces = new ArrayList<>();

    /** The indexes of the pieces that lose their leading whitespace, because a {@code ~} marker precedes them. */
    private final Set<Integer> trimmedAtStart = new HashSet<>();

    /** The indexes of the pieces that lose their trailing whitespace, because a {@code ~} marker follows them. */
    private final Set<Integer> trimmedAtEnd = new HashSet<>();

    private int smallestIndent = Integer.MAX_VALUE;

    private TemplatePieceReader(ParseContext context, boolean quoted) {
        this.context = context;
        this.quoted = quoted;
    }

    /** Reads pieces up to the closing token, without consuming it. */
    static List<TemplatePiece> read(ParseContext context, TokenKind closing, boolean quoted, boolean dedent) {
        TemplatePieceReader reader = new TemplatePieceReader(context, quoted);
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(true);
        try {
            while (!context.tokens.isAt(closing) && !context.tokens.isAt(TokenKind.END)) {
                reader.readPiece();
            }
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
        return reader.finish(dedent);
    }

    private void readPiece() {
        Token next = context.tokens.read();
        boolean startsLine = next.start() > 0 && context.tokens.fullText().charAt(next.start() - 1) == '\n';
        if (next.kind() == TokenKind.TEXT) {
            String value = context.escapes.resolve(context.tokens.fullText(), next, quoted);
            TemplatePiece.Text text = new TemplatePiece.Text(value, startsLine, context.range(next));
            if (startsLine && !text.isBlankLine()) {
                smallestIndent = Math.min(smallestIndent, indentWidth(value));
            }
            pieces.add(text);
            return;
        }
        if (startsLine) {
            smallestIndent = 0;
        }
        readSequence(next);
    }

    private void readSequence(Token open) {
        if (context.tokens.textOf(open).endsWith("~")) {
            trimmedAtEnd.add(pieces.size() - 1);
        }
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        TemplatePiece piece;
        Token close;
        try {
            piece = open.kind() == TokenKind.INTERPOLATION_OPEN
                    ? new TemplatePiece.Interpolation(context.expressions.parse(), context.range(open))
                    : context.templates.parseDirective(open);
            rejectShellDefault();
            close = context.expect(
                    TokenKind.SEQUENCE_CLOSE,
                    "Extra characters in template sequence",
                    "Expected \"}\" to close the \"" + context.tokens.textOf(open) + "\" sequence.");
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
        pieces.add(withFullRange(piece, open, close));
        if (context.tokens.textOf(close).startsWith("~")) {
            trimmedAtStart.add(pieces.size());
        }
    }

    private TemplatePiece withFullRange(TemplatePiece piece, Token open, Token close) {
        SourceRange range = context.range(open, close);
        return switch (piece) {
            case TemplatePiece.Text text -> text;
            case TemplatePiece.Interpolation value -> new TemplatePiece.Interpolation(value.expression(), range);
            case TemplatePiece.If conditional -> new TemplatePiece.If(conditional.condition(), range);
            case TemplatePiece.Else _ -> new TemplatePiece.Else(range);
            case TemplatePiece.EndIf _ -> new TemplatePiece.EndIf(range);
            case TemplatePiece.For loop -> new TemplatePiece.For(loop.header(), range);
            case TemplatePiece.EndFor _ -> new TemplatePiece.EndFor(range);
        };
    }

    private List<TemplatePiece> finish(boolean dedent) {
        if (context.dialect == Dialect.TERRAFORM) {
            return TerraformWhitespace.remove(pieces, trimmedAtStart, trimmedAtEnd, dedent);
        }
        List<TemplatePiece> finished = new ArrayList<>();
        for (int index = 0; index < pieces.size(); index++) {
            TemplatePiece piece = pieces.get(index);
            if (piece instanceof TemplatePiece.Text text) {
                piece = text.withValue(applyTrimMarkers(dedent ? removeIndent(text) : text.value(), index));
            }
            finished.add(piece);
        }
        return finished;
    }

    private String removeIndent(TemplatePiece.Text text) {
        boolean isIndented = text.startsLine() && !text.isBlankLine();
        return isIndented
                ? text.value().substring(Math.min(smallestIndent, text.value().length()))
                : text.value();
    }

    private String applyTrimMarkers(String value, int index) {
        String head = trimmedAtStart.contains(index) ? value.stripLeading() : value;
        return trimmedAtEnd.contains(index) ? head.stripTrailing() : head;
    }

    private static int indentWidth(String line) {
        int count = 0;
        while (count < line.length() && Character.isWhitespace(line.charAt(count))) {
            count++;
        }
        return count;
    }

    /**
     * Rejects <code>${NAME:-default}</code>, the syntax of shells and Compose, with a hint on what to write instead.
     */
    private void rejectShellDefault() {
        if (context.tokens.isAt(TokenKind.COLON)) {
            throw context.fail(Diagnostic.error(
                            "Extra characters in template sequence",
                            "Expected \"}\" to close the sequence. Found here: \":\".",
                            context.range(context.tokens.peek()))
                    .withHint("For a value with a default, declare `variable \"NAME\" { default = \"...\" }` and write"
                            + " ${var.NAME}. To leave the text to a shell or to Compose, start it with $${."));
        }
    }
}
