package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * An index operation, {@code source[key]}. If {@code legacy} is set, it is written {@code source.0} and the key is a
 * number literal.
 */
public record GetIndex(Expression source, Expression key, boolean legacy, SourceRange range) implements Expression {}
