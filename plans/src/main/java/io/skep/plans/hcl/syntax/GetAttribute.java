package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** An attribute access, {@code source.name}. */
public record GetAttribute(Expression source, String name, SourceRange nameRange, SourceRange range)
        implements Expression {}
