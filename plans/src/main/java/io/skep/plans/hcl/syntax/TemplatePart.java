package io.skep.plans.hcl.syntax;

import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part of a {@link Template}. Trim markers ({@code ~}) have already been applied to the adjacent text, and heredoc
 * indentation has been removed.
 */
public sealed interface TemplatePart {
    SourceRange range();

    /** Literal text with its escapes resolved. */
    record Text(String value, SourceRange range) implements TemplatePart {}

    /** An interpolation, {@code ${expression}}. */
    record Interpolation(Expression expression, SourceRange range) implements TemplatePart {}

    /**
     * The directive {@code %{if condition}...%{else}...%{endif}}. {@code whenFalse} is empty if there is no else
     * branch.
     */
    record IfDirective(
            Expression condition, List<TemplatePart> whenTrue, List<TemplatePart> whenFalse, SourceRange range)
            implements TemplatePart {
        public IfDirective {
            whenTrue = List.copyOf(whenTrue);
            whenFalse = List.copyOf(whenFalse);
        }
    }

    /**
     * The directive {@code %{for key, value in collection}...%{endfor}}.
     */
    record ForDirective(LoopHeader header, List<TemplatePart> body, SourceRange range) implements TemplatePart {
        public ForDirective {
            body = List.copyOf(body);
        }
    }

    /** Returns the expressions in this part, including those in nested directives, in source order. */
    default Stream<Expression> expressions() {
        return switch (this) {
            case Text _ -> Stream.of();
            case Interpolation interpolation -> Stream.of(interpolation.expression());
            case IfDirective conditional ->
                Stream.concat(
                        Stream.of(conditional.condition()),
                        Stream.concat(conditional.whenTrue().stream(), conditional.whenFalse().stream())
                                .flatMap(TemplatePart::expressions));
            case ForDirective loop ->
                Stream.concat(
                        Stream.of(loop.header().collection()),
                        loop.body().stream().flatMap(TemplatePart::expressions));
        };
    }
}
