package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import org.jspecify.annotations.Nullable;

/**
 * A for-expression that produces an object, {@code {for k, v in collection : key => value... if condition}}. If {@code
 * grouping} is set, values with the same key are collected in a list.
 */
public record ForObject(
        @Nullable String keyVariable,
        String valueVariable,
        Expression collection,
        Expression key,
        Expression value,
        boolean grouping,
        @Nullable Expression condition,
        SourceRange range)
        implements Expression {}
