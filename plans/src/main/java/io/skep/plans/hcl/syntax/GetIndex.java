package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** {@code source[key]}, or {@code source.0} where {@code legacy}; the key of the legacy form is a number literal. */
public record GetIndex(Expression source, Expression key, boolean legacy, SourceRange range) implements Expression {}
