package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** {@code condition ? whenTrue : whenFalse}. */
public record Conditional(Expression condition, Expression whenTrue, Expression whenFalse, SourceRange range)
        implements Expression {}
