package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import org.jspecify.annotations.Nullable;

/** {@code {for k, v in collection : key => value... if condition}}; where {@code grouping}, values of one key are gathered in a list. */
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
