package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * One label of a block.
 *
 * @param text without quotes, escapes resolved
 * @param range with the quotes
 */
public record Label(String text, SourceRange range) {}
