/** Decides which resources a plan covers, and which of them it must not destroy. */
@NullMarked
package io.skep.plans.core.plan.selection;

import org.jspecify.annotations.NullMarked;
