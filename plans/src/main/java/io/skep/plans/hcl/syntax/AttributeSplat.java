package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** {@code source.*.a.b}: {@code each} is evaluated for every element, the {@link SplatItem} in it. Indexes in brackets that follow apply to the whole result. */
public record AttributeSplat(Expression source, Expression each, SourceRange range) implements Expression {}
