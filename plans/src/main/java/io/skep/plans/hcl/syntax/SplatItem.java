package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** The element at hand inside the {@code each} of the nearest enclosing splat. Its range is that of the splat sign. */
public record SplatItem(SourceRange range) implements Expression {}
