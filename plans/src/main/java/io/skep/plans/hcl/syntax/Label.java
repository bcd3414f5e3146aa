package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;

/**
 * A block label.
 *
 * @param text the label without quotes and with escapes resolved
 * @param range the range of the label, including its quotes
 */
public record Label(String text, SourceRange range) {}
