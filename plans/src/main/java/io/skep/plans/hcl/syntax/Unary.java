package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** {@code -x} or {@code !x}. */
public record Unary(UnaryOperator operator, Expression operand, SourceRange range) implements Expression {}
