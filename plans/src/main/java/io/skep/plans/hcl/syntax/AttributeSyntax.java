package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * {@code name = expression}.
 *
 * @param range from the name to the end of the expression
 */
public record AttributeSyntax(String name, SourceRange nameRange, Expression expression, SourceRange range) {}
