package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** {@code (inner)}. As an object key it says: evaluate, do not take the name. */
public record Parentheses(Expression inner, SourceRange range) implements Expression {}
