/** Splits HCL into tokens. */
@NullMarked
package io.skep.plans.hcl.lexer;

import org.jspecify.annotations.NullMarked;
