package io.skep.plans.hcl.syntax;

import org.jspecify.annotations.Nullable;

/**
 * The start of a for-expression or a {@code for} directive, {@code for key, value in collection}.
 *
 * @param keyVariable null if only one name is given
 */
public record LoopHeader(@Nullable String keyVariable, String valueVariable, Expression collection) {}
