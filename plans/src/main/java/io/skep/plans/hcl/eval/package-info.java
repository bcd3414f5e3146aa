/** Evaluates HCL expressions, including values that are sensitive or unknown until apply. */
@NullMarked
package io.skep.plans.hcl.eval;

import org.jspecify.annotations.NullMarked;
