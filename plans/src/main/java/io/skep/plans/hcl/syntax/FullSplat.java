package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A full splat, {@code source[*].a[0]}.
 *
 * @param itemExpression the expression that is evaluated for every element. It includes all traversal steps after the splat
 *     operator, and a {@link SplatItem} inside it stands for the element.
 */
public record FullSplat(Expression source, Expression itemExpression, SourceRange range) implements Expression {}
