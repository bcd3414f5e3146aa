package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * An attribute-only splat, {@code source.*.a.b}. Bracket indexes that follow apply to the whole result.
 *
 * @param itemExpression the expression that is evaluated for every element; a {@link SplatItem} inside it stands for the element
 */
public record AttributeSplat(Expression source, Expression itemExpression, SourceRange range) implements Expression {}
