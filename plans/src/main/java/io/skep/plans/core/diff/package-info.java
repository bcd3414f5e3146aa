/** Compares desired, stored and observed values. Pure. */
@NullMarked
package io.skep.plans.core.diff;

import org.jspecify.annotations.NullMarked;
