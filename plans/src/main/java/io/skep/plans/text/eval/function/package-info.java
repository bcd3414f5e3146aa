/**
 * The built-in functions, grouped into one class per category, and their registry. They operate on known values only.
 */
@NullMarked
package io.skep.plans.text.eval.function;

import org.jspecify.annotations.NullMarked;
