/**
 * The closed set of value types used from expression evaluation to the saved plan, with utilities to convert, unify and
 * print them.
 */
@NullMarked
package io.skep.plans.text.value;

import org.jspecify.annotations.NullMarked;
