package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A placeholder for the current element in the {@code itemExpression} of the nearest enclosing splat. Its range is that
 * of the splat operator.
 */
public record SplatItem(SourceRange range) implements Expression {}
