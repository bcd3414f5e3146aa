/** The order of resources and of steps, and the interfaces of the rules that order and check a plan. */
@NullMarked
package io.skep.plans.core.model.order;

import org.jspecify.annotations.NullMarked;
