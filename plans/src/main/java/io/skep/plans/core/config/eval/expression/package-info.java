/** Evaluates expressions after a topology is loaded: late values, policies and the console's input. */
@NullMarked
package io.skep.plans.core.config.eval.expression;

import org.jspecify.annotations.NullMarked;
