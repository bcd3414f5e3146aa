/** Estimates the monthly cost of a plan's hosts from prices that the user supplies. */
@NullMarked
package io.skep.drivers.price;

import org.jspecify.annotations.NullMarked;
