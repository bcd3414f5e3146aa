/** Applies a plan: preflight checks, the executor, the journal and recovery. */
@NullMarked
package io.skep.plans.core.apply;

import org.jspecify.annotations.NullMarked;
