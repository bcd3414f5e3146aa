package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** A template that is nothing but one interpolation, as in {@code "${x}"}: its value is that of {@code inner} as it is, not turned to text. */
public record TemplateWrap(Expression inner, SourceRange range) implements Expression {}
