/**
 * Formats HCL as {@code terraform fmt} does, changing only the whitespace between tokens. {@link
 * io.skep.plans.hcl.format.HclFormatter} is the entry point.
 */
@NullMarked
package io.skep.plans.hcl.format;

import org.jspecify.annotations.NullMarked;
