package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.text.SourceRange;

/** An element of a template in flat form, before directives are nested around the content they enclose. */
sealed interface TemplatePiece {
    SourceRange range();

    /**
     * Literal text with its escapes resolved.
     *
     * @param startsLine whether the text is at the start of a heredoc line
     */
    record Text(String value, boolean startsLine, SourceRange range) implements TemplatePiece {
        Text withValue(String newValue) {
            return new Text(newValue, startsLine, range);
        }

        boolean isBlankLine() {
            return value.endsWith("\n") && value.isBlank();
        }
    }

    record Interpolation(Expression expression, SourceRange range) implements TemplatePiece {}

    record If(Expression condition, SourceRange range) implements TemplatePiece {}

    record Else(SourceRange range) implements TemplatePiece {}

    record EndIf(SourceRange range) implements TemplatePiece {}

    record For(LoopHeader header, SourceRange range) implements TemplatePiece {}

    record EndFor(SourceRange range) implements TemplatePiece {}
}
