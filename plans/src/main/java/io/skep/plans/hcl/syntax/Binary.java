package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** A binary operation, {@code left operator right}. */
public record Binary(
        Expression left, BinaryOperator operator, SourceRange operatorRange, Expression right, SourceRange range)
        implements Expression {}
