package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A parenthesized expression, {@code (inner)}. As an object key, it is evaluated instead of being used as a literal
 * name.
 */
public record Parentheses(Expression inner, SourceRange range) implements Expression {}
