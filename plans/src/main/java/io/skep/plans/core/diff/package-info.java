/** Compares desired, stored and observed values. Nothing here has side effects. */
@NullMarked
package io.skep.plans.core.diff;

import org.jspecify.annotations.NullMarked;
