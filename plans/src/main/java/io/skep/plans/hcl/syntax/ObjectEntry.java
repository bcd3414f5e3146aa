package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * One {@code key = value} of an object. A bare name as the key is given as {@link Literal.Text}.
 *
 * @param range from the key to the end of the value
 */
public record ObjectEntry(Expression key, Expression value, SourceRange range) {}
