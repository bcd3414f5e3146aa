package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A template that consists of a single interpolation, such as {@code "${x}"}. Its value is that of {@code inner},
 * without conversion to a string.
 */
public record TemplateWrap(Expression inner, SourceRange range) implements Expression {}
