package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * An attribute-only splat, {@code source.*.a.b}. {@code each} is evaluated for every element, which the {@link
 * SplatItem} inside it represents. Bracket indexes that follow apply to the whole result.
 */
public record AttributeSplat(Expression source, Expression each, SourceRange range) implements Expression {}
