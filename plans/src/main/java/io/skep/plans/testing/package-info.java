/** Reads the test files of a topology and evaluates their assertions. */
@NullMarked
package io.skep.plans.testing;

import org.jspecify.annotations.NullMarked;
