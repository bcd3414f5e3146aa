package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A full splat, {@code source[*].a[0]}. {@code each} includes all traversal steps that follow and is evaluated for
 * every element, which the {@link SplatItem} inside it represents.
 */
public record FullSplat(Expression source, Expression each, SourceRange range) implements Expression {}
