package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a tree from flat template pieces by nesting content inside its directives and merging adjacent text. */
final class TemplateTreeBuilder {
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
        ForParser.Header header = loop.header();
        return new TemplatePart.ForDirective(
                header.key(),
                header.value(),
                header.collection(),
                body,
                loop.range().to(end.range()));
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
