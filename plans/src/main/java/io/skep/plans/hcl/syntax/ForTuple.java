package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import org.jspecify.annotations.Nullable;

/**
 * A for-expression that produces a list, {@code [for key, value in collection : value if condition]}. {@code
 * keyVariable} and {@code condition} are optional.
 */
public record ForTuple(
        @Nullable String keyVariable,
        String valueVariable,
        Expression collection,
        Expression value,
        @Nullable Expression condition,
        SourceRange range)
        implements Expression {}
