package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.TemplatePart;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts directives around the pieces they enclose and joins neighbouring texts. */
final class TemplateTreeBuilder {
    private final ParseContext grammar;
    private final List<TemplatePiece> pieces;
    private int next;

    TemplateTreeBuilder(ParseContext grammar, List<TemplatePiece> pieces) {
        this.grammar = grammar;
        this.pieces = pieces;
    }

    List<TemplatePart> build() {
        List<TemplatePart> parts = parts(null);
        if (next < pieces.size()) {
            throw grammar.fail(misplaced(pieces.get(next)));
        }
        return parts;
    }

    /** Reads parts up to the first piece that ends or divides the directive around them. */
    private List<TemplatePart> parts(@Nullable TemplatePiece around) {
        grammar.enter();
        try {
            List<TemplatePart> parts = new ArrayList<>();
            while (next < pieces.size()) {
                TemplatePiece piece = pieces.get(next);
                switch (piece) {
                    case TemplatePiece.Text _ -> texts(parts);
                    case TemplatePiece.Value value -> {
                        next++;
                        parts.add(new TemplatePart.Interpolation(value.expression(), value.range()));
                    }
                    case TemplatePiece.If choice -> parts.add(ifDirective(choice));
                    case TemplatePiece.For loop -> parts.add(forDirective(loop));
                    case TemplatePiece.Else _, TemplatePiece.EndIf _, TemplatePiece.EndFor _ -> {
                        return parts;
                    }
                }
            }
            if (around != null) {
                throw grammar.fail(unclosed(around));
            }
            return parts;
        } finally {
            grammar.leave();
        }
    }

    private void texts(List<TemplatePart> parts) {
        StringBuilder joined = new StringBuilder();
        SourceRange range = pieces.get(next).range();
        while (next < pieces.size() && pieces.get(next) instanceof TemplatePiece.Text text) {
            joined.append(text.value());
            range = range.to(text.range());
            next++;
        }
        if (!joined.isEmpty()) {
            parts.add(new TemplatePart.Text(joined.toString(), range));
        }
    }

    private TemplatePart ifDirective(TemplatePiece.If choice) {
        next++;
        List<TemplatePart> whenTrue = parts(choice);
        List<TemplatePart> whenFalse = List.of();
        if (pieces.get(next) instanceof TemplatePiece.Else) {
            next++;
            whenFalse = parts(choice);
        }
        TemplatePiece end = pieces.get(next);
        if (!(end instanceof TemplatePiece.EndIf)) {
            throw grammar.fail(misplaced(end));
        }
        next++;
        return new TemplatePart.IfDirective(
                choice.condition(), whenTrue, whenFalse, choice.range().to(end.range()));
    }

    private TemplatePart forDirective(TemplatePiece.For loop) {
        next++;
        List<TemplatePart> body = parts(loop);
        TemplatePiece end = pieces.get(next);
        if (!(end instanceof TemplatePiece.EndFor)) {
            throw grammar.fail(misplaced(end));
        }
        next++;
        ForParser.Intro intro = loop.intro();
        return new TemplatePart.ForDirective(
                intro.key(),
                intro.value(),
                intro.collection(),
                body,
                loop.range().to(end.range()));
    }

    private static Diagnostic unclosed(TemplatePiece directive) {
        boolean loop = directive instanceof TemplatePiece.For;
        return Diagnostic.error(
                "Unclosed template directive",
                "There is no \"%{ " + (loop ? "endfor" : "endif") + " }\" for this before the end of the template.",
                directive.range());
    }

    private static Diagnostic misplaced(TemplatePiece piece) {
        return switch (piece) {
            case TemplatePiece.EndFor _ -> misplaced(piece, "endfor", "for");
            case TemplatePiece.EndIf _ -> misplaced(piece, "endif", "if");
            case TemplatePiece.Else _ -> misplaced(piece, "else", "if");
            case TemplatePiece.Text _, TemplatePiece.Value _, TemplatePiece.If _, TemplatePiece.For _ ->
                throw new IllegalStateException("ends nothing");
        };
    }

    private static Diagnostic misplaced(TemplatePiece piece, String written, String opener) {
        return Diagnostic.error(
                "Unexpected template directive",
                "At this place no \"%{ " + opener + " }\" is open that \"" + written + "\" could belong to.",
                piece.range());
    }
}
