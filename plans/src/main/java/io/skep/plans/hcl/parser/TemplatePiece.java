package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;

/** A template read flat, before directives are put around what they enclose. */
sealed interface TemplatePiece {
    SourceRange range();

    /**
     * Text with escapes resolved.
     *
     * @param startsLine the text stands at the start of a heredoc's line
     */
    record Text(String value, boolean startsLine, SourceRange range) implements TemplatePiece {
        Text with(String other) {
            return new Text(other, startsLine, range);
        }

        boolean isBlankLine() {
            return value.endsWith("\n") && value.isBlank();
        }
    }

    record Value(Expression expression, SourceRange range) implements TemplatePiece {}

    record If(Expression condition, SourceRange range) implements TemplatePiece {}

    record Else(SourceRange range) implements TemplatePiece {}

    record EndIf(SourceRange range) implements TemplatePiece {}

    record For(ForParser.Intro intro, SourceRange range) implements TemplatePiece {}

    record EndFor(SourceRange range) implements TemplatePiece {}
}
