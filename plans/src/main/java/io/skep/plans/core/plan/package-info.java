/**
 * Computes a plan from the desired, stored and observed state: the changes that the user reviews and the ordered steps
 * that apply runs.
 */
@NullMarked
package io.skep.plans.core.plan;

import org.jspecify.annotations.NullMarked;
