/** Ordering that holds for every kind of resource, such as that losses go last, and what the rules of other modules share. */
@NullMarked
package io.skep.plans.order;

import org.jspecify.annotations.NullMarked;
