/** Evaluates the variables, locals, modules and resource blocks of a topology, each on first use. */
@NullMarked
package io.skep.plans.core.config.eval;

import org.jspecify.annotations.NullMarked;
