package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/** A bare name: the root of a reference, or a name bound by a for-expression. */
public record Variable(String name, SourceRange range) implements Expression {}
