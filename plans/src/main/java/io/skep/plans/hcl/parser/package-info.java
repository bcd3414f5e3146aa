/**
 * A recursive-descent parser for the HCL native syntax that recovers from errors. {@link
 * io.skep.plans.hcl.parser.HclSyntax} is the entry point.
 *
 * <p>It deliberately differs from the reference implementation in two ways: a single-line block may contain several
 * attributes and blocks, and the indentation of a {@code <<-} heredoc is removed before trim markers are applied.
 */
@NullMarked
package io.skep.plans.hcl.parser;

import org.jspecify.annotations.NullMarked;
